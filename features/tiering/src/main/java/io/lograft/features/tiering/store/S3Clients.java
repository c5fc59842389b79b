package io.lograft.features.tiering.store;

import io.lograft.base.ObjectStore;
import io.lograft.features.tiering.partition.RemoteStorage;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** The node's one S3 client. It is built by the first request, because finding the region can block or fail. Thread-safe. */
public final class S3Clients {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(20);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(60);

    private final Optional<URI> endpoint;
    private final Optional<String> region;
    private @Nullable S3Client client;

    public S3Clients(Optional<URI> endpoint, Optional<String> region) {
        this.endpoint = endpoint;
        this.region = region;
    }

    public ObjectStore store(String bucket, String prefix) {
        return new S3Store(this, bucket, prefix);
    }

    synchronized S3Client get() {
        if (client == null) {
            // The JDK keeps only five idle connections, so that most workers would connect for each request.
            System.getProperties()
                    .putIfAbsent(
                            "http.maxConnections", Integer.toString(RemoteStorage.UPLOADERS + RemoteStorage.READERS));
            S3ClientBuilder builder = S3Client.builder()
                    .httpClientBuilder(UrlConnectionHttpClient.builder()
                            .connectionTimeout(CONNECT_LIMIT)
                            .socketTimeout(SILENCE_LIMIT))
                    .overrideConfiguration(settings -> settings.apiCallTimeout(CALL_LIMIT))
                    // Several S3-compatible stores refuse the SDK's newer checksums and its chunked bodies.
                    .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                    .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                    .serviceConfiguration(settings -> settings.chunkedEncodingEnabled(false));
            endpoint.ifPresent(address -> builder.endpointOverride(address).forcePathStyle(true));
            region.map(Region::of).ifPresent(builder::region);
            client = builder.build();
        }
        return client;
    }
}
