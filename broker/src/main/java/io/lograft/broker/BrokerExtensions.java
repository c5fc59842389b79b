package io.lograft.broker;

import io.lograft.broker.group.OffsetReceiver;
import io.lograft.broker.group.ShareGroupDescriber;
import io.lograft.broker.partition.ProduceCheck;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.StreamCall;
import io.lograft.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** What features add to a broker's API. It is filled by one thread, before the {@link BrokerApi} is built from it. */
public final class BrokerExtensions {
    /** Settings of a topic that are computed, and are returned only to a caller that names them. */
    public interface ComputedSettings {
        Map<String, String> of(ClusterImage image, String topic, List<String> keys);
    }

    final List<Call<?, ?>> calls = new ArrayList<>();
    final List<StreamCall<?, ?>> streams = new ArrayList<>();
    final List<UnaryOperator<Call<?, ?>>> guards = new ArrayList<>();
    final List<ComputedSettings> computedSettings = new ArrayList<>();
    final List<OffsetReceiver.Filter> offsetFilters = new ArrayList<>();
    ProduceCheck produceCheck = ProduceCheck.NONE;
    ShareGroupDescriber shareGroups = (group, offsets, loop, then) -> loop.execute(() -> then.accept(List.of()));

    public void serve(List<Call<?, ?>> rows) {
        calls.addAll(rows);
    }

    /** The stream is also served to the gateways of other nodes. */
    public void serve(StreamCall<?, ?> row) {
        streams.add(row);
    }

    /** The guard gets each of the broker's own calls, and returns it, or a call that checks the request first. */
    public void guardCalls(UnaryOperator<Call<?, ?>> guard) {
        guards.add(guard);
    }

    public void addTopicSettings(ComputedSettings settings) {
        computedSettings.add(settings);
    }

    public void filterCopiedOffsets(OffsetReceiver.Filter filter) {
        offsetFilters.add(filter);
    }

    /** Only one feature can do that. */
    public void checkBatchesWith(ProduceCheck check) {
        if (produceCheck != ProduceCheck.NONE) {
            throw new IllegalStateException("another feature already checks batches");
        }
        produceCheck = check;
    }

    public void describeShareGroupsWith(ShareGroupDescriber describer) {
        shareGroups = describer;
    }
}
