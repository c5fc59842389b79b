package io.lograft.features.tiering.store;

import io.lograft.base.text.Values;
import java.net.URI;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Where an object store is.
 *
 * @param bucket empty for a directory
 * @param path in a bucket, a prefix that is empty or ends with a slash
 */
@NullMarked
public record StoreUrl(String bucket, String path) {
    public static final String FORMS = "s3://BUCKET/PREFIX or file:///DIRECTORY";

    private static final Pattern S3 =
            Pattern.compile("(?i:s3)://([\\w.-]{3,255})((?:/[\\w!*'()=-][\\w!*'().=-]*+)*+)/?");

    /** Throws {@link IllegalArgumentException} with what is wrong. */
    public static StoreUrl parse(String written) {
        String text = Values.clean(written);
        Matcher s3 = S3.matcher(text);
        if (s3.matches()) {
            return new StoreUrl(s3.group(1), (s3.group(2) + "/").substring(1));
        }
        if (!text.regionMatches(true, 0, "file:///", 0, "file:///".length())) {
            throw new IllegalArgumentException("is not " + FORMS + ", or has a character that is not safe in a key");
        }
        return new StoreUrl(
                "", Path.of(URI.create(text.replace(" ", "%20"))).normalize().toString());
    }

    public boolean isDirectory() {
        return bucket.isEmpty();
    }

    @Override
    public String toString() {
        return (isDirectory() ? Path.of(path).toUri().toString() : "s3://" + bucket + "/" + path)
                .replaceFirst("(?<!/)/$", "");
    }
}
