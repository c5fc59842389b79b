package io.lograft.features.tiering;

import io.lograft.base.text.Values;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.features.tiering.store.StoreUrl;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tiered storage. */
@NullMarked
public final class TierOptions {
    public static final Option<StoreUrl> URL = Option.derived(
            "remote.storage.url",
            OptionTypes.of("url", StoreUrl.FORMS, "", StoreUrl::parse),
            "none",
            "The store for tiered topics and backups, the same on all brokers. S3 is used with the AWS SDK's usual credentials. A directory must exist, and be shared by all brokers.");

    public static final Option<URI> ENDPOINT = Option.derived(
            "remote.storage.endpoint",
            OptionTypes.of("url", "http://HOST:PORT or https://HOST:PORT", "", TierOptions::endpoint),
            "Amazon S3",
            "The address of an S3-compatible store. Bucket names then go in the path.");

    public static final Option<String> REGION = Option.derived(
            "remote.storage.region",
            OptionTypes.text(64),
            "the AWS SDK's, or with an endpoint us-east-1",
            "The region of the bucket.");

    public static final Option<Long> UPLOAD_INTERVAL = Option.fixed(
            "remote.upload.interval.ms",
            OptionTypes.millis(1_000, 86_400_000),
            "300000",
            "Records of tiered topics, metadata and group offsets are uploaded within this time, which bounds what a restore can lose.");

    public static final Option<Long> SCRUB_INTERVAL = Option.fixed(
            "remote.scrub.interval.ms",
            OptionTypes.millis(1_000, 365 * 86_400_000L),
            "21600000",
            "How long a leader waits, after it has checked that the store has all objects of a partition, before it checks them again.");

    public static final Option<Long> BYTES_MAX = Option.pool(
            "remote.bytes.max",
            8 << 20,
            16L << 30,
            "Memory for tiered storage, half for uploads and half for reads. A broker without a store sets none aside.");

    static final OptionSection SECTION = new OptionSection(
            "Tiered storage", List.of(URL, ENDPOINT, REGION, UPLOAD_INTERVAL, SCRUB_INTERVAL, BYTES_MAX));

    private TierOptions() {}

    private static URI endpoint(String text) {
        URI uri = URI.create(Values.clean(text));
        if (uri.getHost() == null
                || uri.getUserInfo() != null
                || !List.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
            throw new IllegalArgumentException("is not an HTTP address without credentials");
        }
        return uri;
    }
}
