package io.lograft.kafka.security;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;

/** Kafka's {@code sasl.kerberos.principal.to.local.rules}, which turn a Kerberos principal into a user's name. Immutable. */
public final class KerberosRules {
    private final String text;
    private final List<String> rules;

    /** Throws an {@link IllegalArgumentException} if a rule is malformed. */
    public KerberosRules(String text) {
        this.text = text;
        this.rules = List.of(text.strip().split("\\s*,\\s*(?=RULE:|DEFAULT)"));
        var unused = KerberosShortNamer.fromUnparsedRules("", rules);
    }

    /** Empty if no rule applies. {@code DEFAULT} applies to the principals of this realm. */
    public Optional<String> user(String principal, String realm) {
        try {
            return Optional.of(
                    KerberosShortNamer.fromUnparsedRules(realm, rules).shortName(KerberosName.parse(principal)));
        } catch (IOException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
