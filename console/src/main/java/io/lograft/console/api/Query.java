package io.lograft.console.api;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import java.util.List;
import java.util.Map;

/** The parameters of a URL. Every method fails with a message that names the parameter. */
public record Query(Map<String, List<String>> values) {
    /** Refuses parameters other than these, which are probably misspelled. */
    Query only(String... known) {
        for (String name : values.keySet()) {
            if (!List.of(known).contains(name)) {
                throw invalid(
                        "the parameter " + Values.shown(name) + " is unknown; this route takes " + List.of(known));
            }
        }
        return this;
    }

    /** Empty if absent. */
    String optional(String name) {
        return values.getOrDefault(name, List.of("")).get(0);
    }

    String required(String name) {
        if (optional(name).isEmpty()) {
            throw invalid("the parameter " + name + " is missing; add ?" + name + "=VALUE");
        }
        return optional(name);
    }

    /** The first choice is the default. */
    String choice(String name, String... choices) {
        String value = optional(name).isEmpty() ? choices[0] : optional(name);
        if (!List.of(choices).contains(value)) {
            throw invalid(name + " is " + Values.shown(value) + "; give one of " + List.of(choices));
        }
        return value;
    }

    boolean flag(String name) {
        return choice(name, "false", "true").equals("true");
    }

    long number(String name, long min, long max, long absent) {
        return optional(name).isEmpty() ? absent : number(name, min, max);
    }

    long number(String name, long min, long max) {
        String text = required(name);
        long value = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
        if (value < min || value > max) {
            throw invalid(name + " is " + Values.shown(text) + "; give a whole number from " + min
                    + (max == Long.MAX_VALUE ? "" : " to " + max));
        }
        return value;
    }

    static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_REQUEST, message);
    }
}
