package io.lograft.server.options;

import io.lograft.base.Alike;
import io.lograft.base.text.Values;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.metadata.image.InheritedSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All options of a node, in sections, in the order of the reference page. Immutable. */
public final class OptionTable {

    private final List<OptionSection> sections;
    private final Map<String, Option<?>> byName = new LinkedHashMap<>();

    public OptionTable(List<OptionSection> sections) {
        this.sections = List.copyOf(sections);
        for (OptionSection section : sections) {
            for (Option<?> option : section.options()) {
                if (byName.put(option.name(), option) != null) {
                    throw new IllegalArgumentException("option declared twice: " + option.name());
                }
            }
        }
    }

    /** The default in words or as text. */
    public static String defaultShown(Option<?> option) {
        return option.defaultText() == null
                ? MemoryPlan.defaultRule(option).orElse(option.defaultMeaning())
                : option.defaultText();
    }

    public List<OptionSection> sections() {
        return sections;
    }

    /** All options, in order. */
    public List<Option<?>> options() {
        return List.copyOf(byName.values());
    }

    public Optional<Option<?>> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The option or Kafka setting that was probably meant by an unknown name, if one is close. */
    Optional<String> closest(String name) {
        String ofBrokers = InheritedSettings.brokerKey(name);
        if (byName.containsKey(ofBrokers)) {
            return Optional.of(ofBrokers);
        }
        String setting = KafkaSecurityNames.withoutListener(name);
        String prefix = name.substring(0, name.length() - setting.length());
        List<String> known = knownNames().toList();
        return Alike.closest(setting, known)
                .or(() -> Alike.to(setting, known).stream().findFirst())
                .map(meant -> prefix + meant);
    }

    /**
     * Whether the variable begins with the same word as an option or a Kafka setting, or names a topic setting. Other
     * variables with the prefix belong to the command line and to scripts.
     */
    boolean looksLikeOption(String variable) {
        String name = Values.keyword(variable.substring(Option.ENVIRONMENT_PREFIX.length()))
                .replace('_', '.');
        String family = name.substring(0, name.indexOf('.') + 1);
        return byName.containsKey(InheritedSettings.brokerKey(name))
                || (!family.isEmpty()
                        && !family.equals("kafka.")
                        && knownNames().anyMatch(known -> known.startsWith(family)));
    }

    private Stream<String> knownNames() {
        return Stream.concat(byName.keySet().stream(), KafkaNames.ALL.stream());
    }

    /** The environment variable that was probably meant by an unknown one, if one is very close. */
    Optional<String> closestEnvironment(String variable) {
        List<String> known = new ArrayList<>();
        byName.values().forEach(option -> known.add(option.environmentName()));
        return Alike.closest(variable, known);
    }
}
