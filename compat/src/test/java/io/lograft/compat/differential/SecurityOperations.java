package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;

import io.lograft.kafka.wire.KafkaApi;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Quotas, SCRAM credentials, and SASL on a listener that has none. */
final class SecurityOperations implements Operations {
    @Override
    public void run(Pair pair, Random random) throws Exception {
        for (int version : Pair.versions(KafkaApi.ALTER_CLIENT_QUOTAS)) {
            quotas(pair, version);
        }
        credentials(pair);
        for (int version : Pair.versions(KafkaApi.SASL_HANDSHAKE)) {
            pair.same(version, side -> new SaslHandshakeRequestData().setMechanism("PLAIN"));
        }
        for (int version : Pair.versions(KafkaApi.SASL_AUTHENTICATE)) {
            pair.same(version, side -> new SaslAuthenticateRequestData());
        }
    }

    private static void quotas(Pair pair, int version) throws Exception {
        String name = pair.name("limited" + version);
        EntityData user = new EntityData().setEntityType("user").setEntityName(name);
        EntityData client = new EntityData().setEntityType("client-id").setEntityName(null);
        List<EntryData> changes = List.of(
                quota("producer_byte_rate", 1_000 + version, user),
                quota("request_percentage", 12.5, user, client),
                quota("producer_byte_rate", -1, user),
                quota("unknown", 1, user),
                quota("producer_byte_rate", 1),
                quota("producer_byte_rate", 1, new EntityData().setEntityType("other")));
        for (EntryData change : changes) {
            pair.same(version, side -> new AlterClientQuotasRequestData().setEntries(List.of(change)));
        }
        ComponentData named = component("user", 0, name);
        awaitKafka(pair, new DescribeClientQuotasRequestData().setComponents(List.of(named)), "request_percentage");
        List<List<ComponentData>> filters = List.of(
                List.of(named),
                List.of(named, component("client-id", 1, null)),
                List.of(named, component("client-id", 2, null)),
                List.of(named, component("client-id", 0, "absent")),
                List.of(named, named),
                List.of(named, component("ip", 2, null)),
                List.of(component("ip", 2, null)),
                List.of(component("user", 0, null)),
                List.of(component("other", 2, null)));
        for (List<ComponentData> filter : filters) {
            for (boolean strict : List.of(false, true)) {
                pair.same(
                        version,
                        side -> new DescribeClientQuotasRequestData()
                                .setComponents(filter)
                                .setStrict(strict));
            }
        }
    }

    private static EntryData quota(String key, double value, EntityData... entity) {
        return new EntryData()
                .setEntity(List.of(entity))
                .setOps(List.of(new OpData().setKey(key).setValue(value)));
    }

    private static ComponentData component(String type, int matchType, String match) {
        return new ComponentData()
                .setEntityType(type)
                .setMatchType((byte) matchType)
                .setMatch(match);
    }

    private static void credentials(Pair pair) throws Exception {
        String user = pair.name("user");
        for (var upsertion : List.of(
                upsertion(user, 1, 4_096), upsertion(user, 1, 1), upsertion(user, 7, 4_096), upsertion("", 1, 4_096))) {
            pair.same(0, side -> new AlterUserScramCredentialsRequestData().setUpsertions(List.of(upsertion)));
        }
        UserName name = new UserName().setName(user);
        awaitKafka(pair, new DescribeUserScramCredentialsRequestData().setUsers(List.of(name)), "4096");
        for (List<UserName> users : List.of(List.of(name, new UserName().setName("absent")), List.of(name, name))) {
            pair.same(0, side -> new DescribeUserScramCredentialsRequestData().setUsers(users));
        }
        for (int mechanism : List.of(2, 1, 1)) {
            pair.same(
                    0,
                    side -> new AlterUserScramCredentialsRequestData()
                            .setDeletions(List.of(
                                    new ScramCredentialDeletion().setName(user).setMechanism((byte) mechanism))));
        }
    }

    private static ScramCredentialUpsertion upsertion(String user, int mechanism, int iterations) {
        return new ScramCredentialUpsertion()
                .setName(user)
                .setMechanism((byte) mechanism)
                .setIterations(iterations)
                .setSalt(new byte[16])
                .setSaltedPassword(new byte[32]);
    }

    /** Kafka's broker learns of a change after its controller has answered. */
    private static void awaitKafka(Pair pair, ApiMessage query, String answer) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> pair.kafka
                        .client
                        .call(query, 0, ApiMessage.class)
                        .toString()
                        .contains(answer));
    }
}
