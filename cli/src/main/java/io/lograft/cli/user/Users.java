package io.lograft.cli.user;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.client.SecurityAdmin;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Checks of user names. */
public final class Users {
    private static final int NAME_LENGTH_MAX = 255;

    private Users() {}

    /** Accepts {@code NAME} and Kafka's {@code User:NAME}. */
    public static final class NameConverter implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            String name = text.replaceFirst("^(?i)user:", "");
            if (name.isBlank()
                    || name.length() > NAME_LENGTH_MAX
                    || name.chars().anyMatch(Character::isISOControl)) {
                throw new TypeConversionException(Values.shown(text) + " is not a user name; use 1 to "
                        + NAME_LENGTH_MAX + " characters, without control characters");
            }
            return name;
        }
    }

    /** For dry runs: fails as the cluster would unless the user's existence is as expected. */
    static void expect(SecurityAdmin security, String name, boolean exists) {
        if (exists
                != security.listUsers().join().stream()
                        .anyMatch(user -> user.getName().equals(name))) {
            throw exists
                    ? new LograftException(
                            ErrorCode.UNKNOWN_USER,
                            "user " + Values.shown(name) + " does not exist; `lograft user list` shows the users")
                    : new LograftException(
                            ErrorCode.USER_EXISTS, "user " + Values.shown(name) + " exists; choose another name");
        }
    }
}
