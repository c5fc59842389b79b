package io.lograft.server.tier;

import io.lograft.base.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** An object store below a prefix of an S3 bucket. Thread-safe. */
final class S3Store implements ObjectStore {
    private static final int PRECONDITION_FAILED = 412;
    private static final int CONFLICT = 409;

    private interface Request<T> {
        T send(S3Client client) throws IOException;
    }

    private final S3Clients clients;
    private final String bucket;
    private final String prefix;

    /** The prefix is empty, or ends with a slash. */
    S3Store(S3Clients clients, String bucket, String prefix) {
        this.clients = clients;
        this.bucket = bucket;
        this.prefix = prefix;
    }

    @Override
    public Optional<Versioned> get(String key, int bytesMax) throws IOException {
        return download(key, null, (response, body) -> {
            Long length = response.contentLength();
            if (length == null || length > bytesMax) {
                body.abort();
                throw SdkClientException.create(
                        "the response has " + length + " bytes, and " + bytesMax + " are allowed");
            }
            return new Versioned(read(body, length.intValue()), response.eTag());
        });
    }

    @Override
    public Optional<ByteBuffer> get(String key, long position, int length) throws IOException {
        return get(key, position, List.of(length)).map(parts -> parts.get(0));
    }

    @Override
    public Optional<List<ByteBuffer>> get(String key, long position, List<Integer> lengths) throws IOException {
        long bytes = lengths.stream().mapToLong(length -> length).sum();
        return download(key, "bytes=" + position + "-" + (position + bytes - 1), (response, body) -> {
            if (!Objects.equals(response.contentLength(), bytes)) {
                body.abort();
                throw SdkClientException.create("the response has " + response.contentLength()
                        + " bytes instead of the " + bytes + " at " + position);
            }
            List<ByteBuffer> parts = new ArrayList<>();
            for (int length : lengths) {
                parts.add(read(body, length));
            }
            return parts;
        });
    }

    private static ByteBuffer read(InputStream body, int length) throws IOException {
        byte[] bytes = new byte[length];
        new DataInputStream(body).readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    /** The body is read within the call, so that its deadline applies. */
    private <T> Optional<T> download(
            String key, @Nullable String range, ResponseTransformer<GetObjectResponse, T> reader) throws IOException {
        return send(client -> {
            try {
                return Optional.of(client.getObject(
                        request -> request.bucket(bucket).key(prefix + key).range(range), reader));
            } catch (NoSuchKeyException absent) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void put(String key, List<ByteBuffer> parts) throws IOException {
        send(client -> client.putObject(
                request -> request.bucket(bucket).key(prefix + key).contentMD5(md5(parts)), body(parts)));
    }

    @Override
    public Optional<String> replace(String key, ByteBuffer content, @Nullable String version) throws IOException {
        List<ByteBuffer> parts = List.of(content);
        return send(client -> {
            try {
                return Optional.of(client.putObject(
                                request -> request.bucket(bucket)
                                        .key(prefix + key)
                                        .contentMD5(md5(parts))
                                        .ifMatch(version)
                                        .ifNoneMatch(version == null ? "*" : null),
                                body(parts))
                        .eTag());
            } catch (S3Exception refused) {
                if (refused.statusCode() == PRECONDITION_FAILED
                        || refused.statusCode() == CONFLICT
                        || refused instanceof NoSuchKeyException) {
                    return Optional.empty();
                }
                throw refused;
            }
        });
    }

    /** The store refuses an upload that was damaged on its way, before the disks evict the records. Every S3-compatible store knows this checksum. */
    private static String md5(List<ByteBuffer> parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            parts.forEach(part -> digest.update(part.duplicate()));
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException absent) {
            throw SdkClientException.create("this JVM has no MD5", absent);
        }
    }

    private static RequestBody body(List<ByteBuffer> parts) {
        return RequestBody.fromContentProvider(
                () -> new SequenceInputStream(Collections.enumeration(parts.stream()
                        .map(part -> new ByteArrayInputStream(
                                part.array(), part.arrayOffset() + part.position(), part.remaining()))
                        .toList())),
                parts.stream().mapToLong(ByteBuffer::remaining).sum(),
                "application/octet-stream");
    }

    @Override
    public List<String> list(String folder, String after, int countMax) throws IOException {
        String full = prefix + folder;
        return send(client -> {
            // Starting after a folder's name would list that folder again.
            String start = after.isEmpty() ? null : full + (after.endsWith("/") ? after + "~" : after);
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(request -> request.bucket(bucket)
                    .prefix(full)
                    .delimiter("/")
                    .startAfter(start)
                    .maxKeys(countMax))) {
                List<String> names = Stream.concat(
                                page.contents().stream().map(S3Object::key),
                                page.commonPrefixes().stream().map(CommonPrefix::prefix))
                        .map(key -> key.substring(full.length()))
                        .filter(name -> name.compareTo(after) > 0)
                        .sorted()
                        .toList();
                if (!names.isEmpty()) {
                    return names;
                }
            }
            return List.of();
        });
    }

    @Override
    public void delete(String key) throws IOException {
        send(client -> client.deleteObject(request -> request.bucket(bucket).key(prefix + key)));
    }

    /** Between two prefixes of one service, no byte passes through the broker. */
    @Override
    public boolean copy(ObjectStore from, String key, int bytesMax) throws IOException {
        if (!(from instanceof S3Store other)) {
            return ObjectStore.super.copy(from, key, bytesMax);
        }
        return send(client -> {
            try {
                client.copyObject(request -> request.sourceBucket(other.bucket)
                        .sourceKey(other.prefix + key)
                        .destinationBucket(bucket)
                        .destinationKey(prefix + key));
                return true;
            } catch (NoSuchKeyException absent) {
                return false;
            }
        });
    }

    private <T> T send(Request<T> request) throws IOException {
        try {
            return request.send(clients.get());
        } catch (S3Exception refused) {
            throw new IOException(explain(refused), refused);
        } catch (SdkException | UncheckedIOException | IllegalArgumentException failed) {
            throw new IOException(
                    failed.getMessage()
                            + "; check remote.storage.endpoint, remote.storage.region and the AWS credentials",
                    failed);
        }
    }

    private String explain(S3Exception refused) {
        String code = refused.awsErrorDetails() == null
                ? ""
                : refused.awsErrorDetails().errorCode();
        String observed = "status " + refused.statusCode() + " " + Objects.requireNonNullElse(code, "");
        return observed
                + switch (refused.statusCode()) {
                    case 301, 307, 400 -> "; check remote.storage.region and remote.storage.endpoint";
                    case 401, 403 ->
                        "; check the AWS credentials, and allow them s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket";
                    case 404 -> "; create the bucket " + bucket + ", or correct its name or the endpoint";
                    case 501 -> "; use a store that supports conditional writes";
                    default -> "";
                };
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + prefix;
    }
}
