package io.lograft.security.tls;

import io.lograft.base.text.Values;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The names under which client certificates log in. Without rules a certificate has two: its common name and, as in Kafka, its whole
 * subject. Immutable.
 *
 * @param rules give the only name of a subject, or none if it may not log in
 */
public record CertificateNames(@Nullable Function<String, Optional<String>> rules) {
    public static final CertificateNames WITHOUT_RULES = new CertificateNames(null);

    private static final Pattern SUBJECT =
            Pattern.compile("(?is)(.*[,+/]\\s*)?CN\\s*=.*|([\\w.]+\\s*=.*[,+]\\s*)?OU?=.*");

    /** Attributes that OpenSSL prints by name, and that the JDK knows by number or under another name. */
    private static final Map<String, String> OPENSSL_KEYWORDS = Map.of(
            "SN", "2.5.4.4",
            "TITLE", "2.5.4.12",
            "DESCRIPTION", "2.5.4.13",
            "BUSINESSCATEGORY", "2.5.4.15",
            "POSTALCODE", "2.5.4.17",
            "NAME", "2.5.4.41",
            "GN", "2.5.4.42",
            "GENERATIONQUALIFIER", "2.5.4.44",
            "PSEUDONYM", "2.5.4.65",
            "ORGANIZATIONIDENTIFIER", "2.5.4.97");

    /**
     * The names of one user.
     *
     * @param user empty if no rule applies
     * @param subject empty if there is no second name
     */
    public record Names(String user, String subject) {}

    public Names of(X509Certificate certificate) {
        return of(certificate.getSubjectX500Principal());
    }

    private Names of(X500Principal principal) {
        String subject = principal.getName();
        if (rules != null) {
            return new Names(rules.apply(subject).orElse(""), "");
        }
        String commonName = Certificates.user(principal);
        // A common name that reads like a subject must not get the rights of that subject.
        return commonName.equals(subject) || asSubject(commonName).isPresent()
                ? new Names(subject, "")
                : new Names(commonName, subject);
    }

    /** The names of whoever logs in under this one. */
    public Names ofName(String name) {
        return asSubject(name)
                .filter(subject -> rules == null && subject.getName().equals(name))
                .map(this::of)
                .orElseGet(() -> new Names(name, ""));
    }

    /** Why a name that is written like a subject cannot be that of a certificate; empty if it can, or is another kind of name. */
    public Optional<String> mismatch(String name) {
        String subject = asSubject(name).map(X500Principal::getName).orElse(null);
        if (subject == null) {
            return SUBJECT.matcher(name).matches()
                    ? Optional.of(Values.shown(name) + " is a malformed subject; write it like CN=intern,O=Example,"
                            + " as the audit log shows it when the certificate logs in")
                    : Optional.empty();
        }
        Optional<String> actual = rules == null ? Optional.of(subject) : rules.apply(subject);
        // Rules that rewrite subjects into other subjects may yield this name from another one.
        return actual.filter(other -> !other.equals(name)
                        && (other.equals(subject) || asSubject(other).isEmpty()))
                .map(other -> Values.shown(name) + " matches no certificate, because one with this subject logs in as "
                        + other + "; write that" + encodingAdvice(other));
    }

    /** A value in hex starts with its ASN.1 type, which the text of a subject does not tell. */
    private static String encodingAdvice(String name) {
        return name.contains("=#13")
                ? ", with #0c for #13 if the certificate stores the value as UTF-8, as OpenSSL does;"
                        + " the audit log shows the exact name when it logs in"
                : "";
    }

    /** Empty unless the name is written like a certificate's subject. */
    public static Optional<X500Principal> asSubject(String name) {
        try {
            return SUBJECT.matcher(name).matches()
                    ? Optional.of(new X500Principal(name, OPENSSL_KEYWORDS))
                    : Optional.empty();
        } catch (IllegalArgumentException anotherKindOfName) {
            return Optional.empty();
        }
    }
}
