package io.lograft.sql.engine;

import io.lograft.security.Secrets;
import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes embedded Flink's blob port require a certificate that only this server has. */
final class InternalTls {
    private InternalTls() {}

    /** Flink's settings. The key is created in the directory, for its owner only, unless it is there. */
    static Map<String, String> settings(Path directory) throws IOException, InterruptedException {
        Path store = directory.resolve("key.p12");
        Path passwordFile = directory.resolve("password");
        if (!Files.exists(store) || !Files.exists(passwordFile)) {
            Files.deleteIfExists(store);
            PrivateFiles.write(passwordFile, Secrets.text());
            Path created = directory.resolve("key.tmp");
            Files.deleteIfExists(created);
            createKey(created, passwordFile);
            Files.move(created, store, StandardCopyOption.ATOMIC_MOVE);
        }
        String password = Files.readString(passwordFile);
        return Map.of(
                "security.ssl.internal.enabled",
                "true",
                "security.ssl.internal.keystore",
                store.toString(),
                "security.ssl.internal.keystore-password",
                password,
                "security.ssl.internal.key-password",
                password,
                "security.ssl.internal.truststore",
                store.toString(),
                "security.ssl.internal.truststore-password",
                password);
    }

    /** The JDK has no API that issues a certificate. Flink's default cipher suites need RSA. */
    private static void createKey(Path store, Path passwordFile) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair -keyalg RSA -keysize 2048 -dname CN=flink -validity 36500 -storetype PKCS12"
                .split(" ", -1)));
        command.addAll(List.of("-keystore", store.toString(), "-storepass:file", passwordFile.toString()));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool cannot create " + store + ": " + output.strip() + "; check state.dir");
        }
    }
}
