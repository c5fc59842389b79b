package io.lograft.server.options;

import io.lograft.base.text.Values;
import io.lograft.features.api.option.Option;
import io.lograft.security.SecretMask;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values of a table's options: the command line over the environment over the file over the defaults. Immutable.
 * What is not set and has no fixed default is absent.
 */
public final class OptionValues {
    /** Variables of the command line whose names look like those of options. */
    private static final Set<String> OF_COMMANDS = Set.of("LOGRAFT_SCHEMA_REGISTRY_LOGIN");

    private final Map<Option<?>, Object> values;
    private final Map<String, OptionSource> sources;
    private final List<String> ignoredVariables;
    private final KafkaNames kafkaNames;

    private OptionValues(
            Map<Option<?>, Object> values,
            Map<String, OptionSource> sources,
            List<String> ignoredVariables,
            KafkaNames kafkaNames) {
        this.kafkaNames = kafkaNames;
        this.values = values;
        this.sources = sources;
        this.ignoredVariables = ignoredVariables;
    }

    /**
     * Reads and checks everything at once.
     *
     * @param file null for none
     * @param environment the process environment; an empty variable counts as not set
     * @param overrides {@code name=value} each
     * @throws OptionsException with every mistake found
     */
    public static OptionValues read(
            OptionTable table, Path file, Map<String, String> environment, List<String> overrides)
            throws OptionsException {
        List<String> problems = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        Map<String, OptionSource> sources = new LinkedHashMap<>();
        if (file != null) {
            sources.putAll(new OptionFile(file, problems).read());
        }
        fromEnvironment(table, environment, sources, problems, ignored);
        fromOverrides(overrides, sources, problems);
        KafkaNames kafkaNames = KafkaNames.translate(table, sources, problems);
        OptionValues values =
                new OptionValues(parse(table, sources, problems), sources, List.copyOf(ignored), kafkaNames);
        if (!problems.isEmpty()) {
            throw new OptionsException(problems);
        }
        return values;
    }

    private static void fromEnvironment(
            OptionTable table,
            Map<String, String> environment,
            Map<String, OptionSource> sources,
            List<String> problems,
            List<String> ignored) {
        Map<String, String> optionByVariable = new HashMap<>();
        table.options().forEach(option -> optionByVariable.put(option.environmentName(), option.name()));
        environment.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(Option.ENVIRONMENT_PREFIX)
                        && !entry.getValue().isEmpty())
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> {
                    String variable = entry.getKey();
                    String option = optionByVariable.get(variable);
                    Optional<String> meant = table.closestEnvironment(variable);
                    if (option != null) {
                        String where = "environment variable " + variable;
                        sources.put(
                                option,
                                new OptionSource(entry.getValue().strip(), OptionSource.Place.ENVIRONMENT, where));
                    } else if (isServiceLink(variable, entry.getValue()) || OF_COMMANDS.contains(variable)) {
                        ignored.add(variable);
                    } else if (meant.isPresent()) {
                        problems.add("environment variable " + variable + ": no option has this name; did you mean "
                                + meant.get() + "?");
                    } else if (table.looksLikeOption(variable)) {
                        problems.add("environment variable " + variable + ": no option has this name; use one from"
                                + " docs/reference/options.md, and put Kafka's settings into the file or --override");
                    } else {
                        ignored.add(variable);
                    }
                });
    }

    /** Kubernetes sets such variables for every service whose name begins with "lograft". */
    private static boolean isServiceLink(String variable, String value) {
        return variable.matches(".*_(SERVICE_(HOST|PORT.*)|PORT_\\d+_(TCP|UDP|SCTP).*)")
                || (variable.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"));
    }

    private static void fromOverrides(
            List<String> overrides, Map<String, OptionSource> sources, List<String> problems) {
        Map<String, String> seen = new HashMap<>();
        for (String override : overrides) {
            int equals = override.indexOf('=');
            if (equals < 1) {
                problems.add("--override '" + override + "': expected name=value");
                continue;
            }
            String name = Values.keyword(override.substring(0, equals));
            if (seen.put(name, override) != null) {
                problems.add("--override: " + name + " is set twice; keep one");
            }
            sources.put(
                    name,
                    new OptionSource(
                            override.substring(equals + 1).strip(), OptionSource.Place.COMMAND_LINE, "--override"));
        }
    }

    private static Map<Option<?>, Object> parse(
            OptionTable table, Map<String, OptionSource> sources, List<String> problems) {
        Map<Option<?>, Object> values = new HashMap<>();
        sources.forEach((name, source) -> {
            Optional<Option<?>> option = table.find(name);
            if (option.isEmpty()) {
                problems.add(source.where() + ": no option is called '" + name + "'" + meant(table, name));
                return;
            }
            try {
                values.put(option.get(), option.get().type().parse(source.text()));
            } catch (IllegalArgumentException refused) {
                boolean isUrl = name.endsWith(".url") || name.endsWith(".endpoint");
                problems.add(source.where() + ": " + name + "="
                        + (isUrl ? SecretMask.maskLogin(source.text()) : source.text()) + " "
                        + (refused.getCause() instanceof URISyntaxException ? "is not a URL" : refused.getMessage())
                        + "; allowed: " + option.get().type().range());
            }
        });
        for (Option<?> option : table.options()) {
            if (option.defaultText() != null && !values.containsKey(option)) {
                values.put(option, option.type().parse(option.defaultText()));
            }
        }
        return values;
    }

    private static String meant(OptionTable table, String name) {
        return table.closest(name)
                .map(meant -> "; did you mean " + meant + "?")
                .orElse("; docs/reference/options.md lists them all");
    }

    /** The value of an option that has a fixed default. */
    public <T> T get(Option<T> option) {
        return find(option)
                .orElseThrow(() -> new IllegalStateException(option.name() + " has no fixed default; use find"));
    }

    /** The value, absent if nobody set it and its default follows from other options. */
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Option<T> option) {
        return Optional.ofNullable((T) values.get(option));
    }

    /** Who set the option; none if nobody did. */
    Optional<OptionSource> source(Option<?> option) {
        return Optional.ofNullable(sources.get(option.name()));
    }

    /** Variables that begin with {@code LOGRAFT_} and set no option, sorted. */
    public List<String> ignoredVariables() {
        return ignoredVariables;
    }

    /** One message that lists the Kafka settings without effect; empty if there are none. */
    public Optional<String> notice() {
        return kafkaNames.notice();
    }

    KafkaNames kafkaNames() {
        return kafkaNames;
    }
}
