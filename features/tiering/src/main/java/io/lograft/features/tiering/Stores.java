package io.lograft.features.tiering;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.ObjectStore;
import io.lograft.base.real.DirectoryStore;
import io.lograft.base.text.Values;
import io.lograft.features.api.option.Options;
import io.lograft.features.tiering.store.S3Clients;
import io.lograft.features.tiering.store.StoreUrl;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens object stores, without I/O. Thread-safe. */
final class Stores {
    private final Options options;
    private @Nullable S3Clients s3;

    Stores(Options options) {
        this.options = options;
    }

    synchronized ObjectStore open(StoreUrl url) {
        if (url.isDirectory()) {
            return new DirectoryStore(Path.of(url.path()));
        }
        try {
            Class.forName(
                    "software.amazon.awssdk.services.s3.S3Client",
                    false,
                    getClass().getClassLoader());
            Class.forName(
                    "software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient",
                    false,
                    getClass().getClassLoader());
        } catch (ClassNotFoundException absent) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    url
                            + " needs the AWS SDK; add software.amazon.awssdk:s3 and url-connection-client to the class path",
                    absent);
        }
        if (s3 == null) {
            Optional<URI> endpoint = options.find(TierOptions.ENDPOINT);
            s3 = new S3Clients(
                    endpoint,
                    options.find(TierOptions.REGION)
                            .or(() -> endpoint.map(any -> System.getenv().getOrDefault("AWS_REGION", "us-east-1"))));
        }
        return s3.store(url.bucket(), url.path());
    }

    ObjectStore openToRestore(String url) {
        try {
            return open(StoreUrl.parse(url));
        } catch (IllegalArgumentException malformed) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    Values.shown(url) + " " + malformed.getMessage() + "; give the lost cluster's remote.storage.url",
                    malformed);
        }
    }
}
