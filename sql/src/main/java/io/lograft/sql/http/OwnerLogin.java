package io.lograft.sql.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.security.Credentials;
import io.lograft.sql.http.exchange.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Objects;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/** Admits only the user who can read a password file, to a server whose cluster has no logins. Thread-safe. */
final class OwnerLogin {
    private final byte[] expected;

    OwnerLogin(Path passwordFile) throws IOException {
        String password = Files.readString(passwordFile).strip();
        if (password.isEmpty()) {
            throw new IOException("owner.password.file=" + passwordFile + " is empty; write a password into it");
        }
        expected = Credentials.password("owner", password).authorization().getBytes(UTF_8);
    }

    void require(@Nullable String authorization) throws Refusal {
        if (!MessageDigest.isEqual(
                expected, Objects.requireNonNullElse(authorization, "").getBytes(UTF_8))) {
            throw new Refusal(
                    HttpStatus.FORBIDDEN_403,
                    "this SQL server serves only the user who started it; run `lograft sql` as that user and without"
                            + " --url, or open it to the console and all local users with `lograft up --with sql`");
        }
    }
}
