package io.lograft.features.tiering.store;

import io.lograft.base.ObjectStore;
import io.lograft.base.text.Values;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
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
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** An object store below a prefix of an S3 bucket. Thread-safe. */
final class S3Store implements ObjectStore {
    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int CONFLICT = 409;
    private static final String NO_ETAG = "";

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
            return new Versioned(read(body, length.intValue()), versionOf(response));
        });
    }

    /** Some stores give a copied object no ETag. It can be restored from, but not replaced. */
    private static String versionOf(GetObjectResponse response) {
        refuseWebPage(response.sdkHttpResponse());
        return response.eTag() == null && response.lastModified() != null ? NO_ETAG : required("ETag", response.eTag());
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
                if (String.valueOf(response.contentRange()).startsWith("bytes " + position + "-")
                        && Objects.requireNonNullElse(response.contentLength(), bytes) < bytes) {
                    throw new TooShort();
                }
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
        send(client -> upload(client, PutObjectRequest.builder(), key, parts));
    }

    @Override
    public Optional<String> replace(String key, ByteBuffer content, @Nullable String version) throws IOException {
        if (NO_ETAG.equals(version)) {
            throw new IOException("the object has no ETag; download it, and upload it again");
        }
        var condition = PutObjectRequest.builder().ifMatch(version).ifNoneMatch(version == null ? "*" : null);
        return send(client -> {
            try {
                return Optional.of(upload(client, condition, key, List.of(content)));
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

    /** Returns the object's new version. */
    private String upload(S3Client client, PutObjectRequest.Builder request, String key, List<ByteBuffer> parts) {
        request.bucket(bucket).key(prefix + key).contentMD5(md5(parts));
        var response = client.putObject(request.build(), body(parts));
        refuseWebPage(response.sdkHttpResponse());
        return required("ETag", response.eTag());
    }

    /** A static page can have an ETag. An empty body is no page, whatever its type. */
    private static void refuseWebPage(SdkHttpResponse response) {
        if (response.firstMatchingHeader("Content-Type").orElse("").startsWith("text/html")
                && !response.matchingHeaders("Content-Length").contains("0")) {
            throw SdkClientException.create("the response is a web page");
        }
    }

    /** The SDK takes any status 200 for a success, also that of a proxy's maintenance page. */
    private static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw SdkClientException.create("the response has no " + field + ", so it is not from an S3 store");
        }
        return value;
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
            String token = "";
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(request -> request.bucket(bucket)
                    .prefix(full)
                    .delimiter("/")
                    .startAfter(start)
                    .maxKeys(countMax))) {
                boolean truncated = required("IsTruncated", page.isTruncated());
                List<String> names = Stream.concat(
                                page.contents().stream().map(S3Object::key),
                                page.commonPrefixes().stream().map(CommonPrefix::prefix))
                        .map(key -> nameIn(full, required("Key", key)))
                        .filter(name -> name.compareTo(after) > 0)
                        .sorted()
                        .toList();
                if (!names.isEmpty()) {
                    return names;
                }
                String next = Objects.requireNonNullElse(page.nextContinuationToken(), "");
                if (next.isEmpty() ? truncated : next.equals(token)) {
                    throw SdkClientException.create("the listing is incomplete, and has no new continuation token");
                }
                token = next;
            }
            return List.of();
        });
    }

    private static String nameIn(String folder, String key) {
        if (!key.startsWith(folder)) {
            throw SdkClientException.create("the listing has the key " + Values.shown(key) + " of another folder");
        }
        return key.substring(folder.length());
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
                var copied = client.copyObject(request -> request.sourceBucket(other.bucket)
                                .sourceKey(other.prefix + key)
                                .destinationBucket(bucket)
                                .destinationKey(prefix + key))
                        .copyObjectResult();
                if (required("CopyObjectResult", copied).lastModified() == null) {
                    required("ETag", copied.eTag());
                }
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
            throw refused.statusCode() == RANGE_NOT_SATISFIABLE
                    ? new TooShort()
                    : new IOException(explain(refused), refused);
        } catch (RuntimeException failed) {
            // The SDK and its credential providers throw more than SdkException, and none must stop the node.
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
