package io.lograft.server.options;

import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The names of the broker settings of Kafka 3.9 and 4.3 that are harmless to ignore, and of its security settings. A
 * setting that decides how long or how safely data is kept belongs in {@link KafkaGuarantees}, or is an option.
 */
@NullMarked
final class KafkaKeys {
    private static final Set<String> NUMBERS = names("""
            add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms
            alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
            background.threads broker.heartbeat.interval.ms broker.session.timeout.ms
            connection.failed.authentication.delay.ms controlled.shutdown.max.retries
            controlled.shutdown.retry.backoff.ms controller.performance.always.log.threshold.ms
            controller.performance.sample.period.ms controller.quorum.append.linger.ms
            controller.quorum.election.backoff.max.ms controller.quorum.election.timeout.ms
            controller.quorum.fetch.max.bytes controller.quorum.fetch.snapshot.max.bytes
            controller.quorum.fetch.timeout.ms controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms
            controller.quota.window.num controller.quota.window.size.seconds controller.socket.timeout.ms
            delete.records.purgatory.purge.interval.requests fetch.max.bytes fetch.purgatory.purge.interval.requests
            group.consumer.assignment.interval.ms group.consumer.max.assignment.interval.ms
            group.consumer.max.heartbeat.interval.ms group.consumer.max.session.timeout.ms
            group.consumer.min.assignment.interval.ms group.consumer.min.heartbeat.interval.ms
            group.consumer.min.session.timeout.ms group.consumer.regex.refresh.interval.ms
            group.coordinator.append.linger.ms group.coordinator.background.threads
            group.coordinator.cached.buffer.max.bytes group.coordinator.threads group.share.assignment.interval.ms
            group.share.initialize.retry.interval.ms group.share.max.assignment.interval.ms
            group.share.max.delivery.count.limit group.share.max.groups group.share.max.heartbeat.interval.ms
            group.share.max.partition.max.record.locks group.share.max.record.lock.duration.ms
            group.share.max.session.timeout.ms group.share.max.share.sessions group.share.max.size
            group.share.min.assignment.interval.ms group.share.min.delivery.count.limit
            group.share.min.heartbeat.interval.ms group.share.min.partition.max.record.locks
            group.share.min.record.lock.duration.ms group.share.min.session.timeout.ms
            group.streams.assignment.interval.ms group.streams.heartbeat.interval.ms
            group.streams.initial.rebalance.delay.ms group.streams.max.assignment.interval.ms
            group.streams.max.heartbeat.interval.ms group.streams.max.session.timeout.ms group.streams.max.size
            group.streams.max.standby.replicas group.streams.min.assignment.interval.ms
            group.streams.min.heartbeat.interval.ms group.streams.min.session.timeout.ms
            group.streams.num.standby.replicas group.streams.session.timeout.ms initial.broker.registration.timeout.ms
            internal.metadata.delete.delay.millis internal.metadata.log.segment.bytes
            internal.metadata.max.batch.size.in.bytes kafka.metrics.polling.interval.secs log.cleaner.backoff.ms
            log.cleaner.dedupe.buffer.size log.cleaner.io.buffer.load.factor log.cleaner.io.buffer.size
            log.cleaner.io.max.bytes.per.second log.dir.failure.timeout.ms log.flush.offset.checkpoint.interval.ms
            log.flush.start.offset.checkpoint.interval.ms log.index.interval.bytes log.index.size.max.bytes
            log.initial.task.delay.ms log.roll.jitter.hours log.roll.jitter.ms log.segment.delete.delay.ms
            max.connection.creation.rate max.incremental.fetch.session.cache.slots max.request.partition.size.limit
            metadata.log.max.record.bytes.between.snapshots metadata.log.max.snapshot.interval.ms
            metadata.log.segment.bytes metadata.log.segment.min.bytes metadata.log.segment.ms
            metadata.max.idle.interval.ms metadata.max.retention.bytes metadata.max.retention.ms metrics.num.samples
            metrics.sample.window.ms num.io.threads num.network.threads num.recovery.threads.per.data.dir
            num.replica.alter.log.dirs.threads num.replica.fetchers offset.metadata.max.bytes offsets.commit.timeout.ms
            offsets.load.buffer.size offsets.topic.compression.codec offsets.topic.num.partitions
            offsets.topic.segment.bytes password.encoder.iterations password.encoder.key.length
            producer.id.expiration.check.interval.ms producer.purgatory.purge.interval.requests queued.max.request.bytes
            queued.max.requests quota.window.num quota.window.size.seconds remote.fetch.max.wait.ms
            remote.list.offsets.request.timeout.ms remote.log.index.file.cache.total.size.bytes
            remote.log.index.file.cache.ttl.ms remote.log.manager.copier.thread.pool.size
            remote.log.manager.copy.max.bytes.per.second remote.log.manager.copy.quota.window.num
            remote.log.manager.copy.quota.window.size.seconds remote.log.manager.expiration.thread.pool.size
            remote.log.manager.fetch.max.bytes.per.second remote.log.manager.fetch.quota.window.num
            remote.log.manager.fetch.quota.window.size.seconds remote.log.manager.follower.thread.pool.size
            remote.log.manager.task.interval.ms remote.log.manager.task.retry.backoff.max.ms
            remote.log.manager.task.retry.backoff.ms remote.log.manager.task.retry.jitter
            remote.log.manager.thread.pool.size remote.log.metadata.custom.metadata.max.bytes
            remote.log.reader.max.pending.tasks remote.log.reader.threads replica.fetch.backoff.ms
            replica.fetch.max.bytes replica.fetch.min.bytes replica.fetch.response.max.bytes replica.fetch.wait.max.ms
            replica.high.watermark.checkpoint.interval.ms replica.socket.receive.buffer.bytes replica.socket.timeout.ms
            replication.quota.window.num replication.quota.window.size.seconds request.timeout.ms reserved.broker.max.id
            server.max.startup.time.ms share.coordinator.append.linger.ms share.coordinator.cached.buffer.max.bytes
            share.coordinator.cold.partition.snapshot.interval.ms share.coordinator.load.buffer.size
            share.coordinator.snapshot.update.records.per.snapshot share.coordinator.state.topic.compression.codec
            share.coordinator.state.topic.num.partitions share.coordinator.state.topic.prune.interval.ms
            share.coordinator.state.topic.segment.bytes share.coordinator.threads share.coordinator.write.timeout.ms
            share.fetch.purgatory.purge.interval.requests socket.connection.setup.timeout.max.ms
            socket.connection.setup.timeout.ms socket.listen.backlog.size socket.receive.buffer.bytes
            socket.request.max.bytes socket.send.buffer.bytes telemetry.max.bytes
            transaction.abort.timed.out.transaction.cleanup.interval.ms
            transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.load.buffer.size
            transaction.state.log.num.partitions transaction.state.log.segment.bytes unclean.leader.election.interval.ms
            zookeeper.connection.timeout.ms zookeeper.max.in.flight.requests zookeeper.metadata.migration.min.batch.size
            zookeeper.session.timeout.ms
            """);

    private static final Set<String> SWITCHES = names("""
            auto.include.jmx.reporter broker.id.generation.enable controller.quorum.auto.join.enable
            follower.fetch.last.tiered.offset.enable group.coordinator.new.enable group.share.enable
            log.message.downconversion.enable log.preallocate unstable.api.versions.enable
            unstable.feature.versions.enable zookeeper.set.acl zookeeper.ssl.client.enable zookeeper.ssl.crl.enable
            zookeeper.ssl.ocsp.enable
            """);

    private static final Set<String> TEXTS = names("""
            control.plane.listener.name controller.listener.names early.start.listeners group.consumer.assignors
            group.consumer.migration.policy group.coordinator.rebalance.protocols group.share.assignors
            inter.broker.listener.name inter.broker.protocol.version kafka.metrics.reporters
            listener.security.protocol.map log.message.format.version metric.reporters metrics.recording.level
            password.encoder.cipher.algorithm password.encoder.keyfactory.algorithm password.encoder.old.secret
            password.encoder.secret remote.log.metadata.manager.class.name remote.log.metadata.manager.class.path
            remote.log.metadata.manager.impl.prefix remote.log.metadata.manager.listener.name
            remote.log.storage.manager.class.name remote.log.storage.manager.class.path
            remote.log.storage.manager.impl.prefix replica.selector.class zookeeper.clientcnxnsocket zookeeper.connect
            zookeeper.ssl.cipher.suites zookeeper.ssl.enabled.protocols zookeeper.ssl.endpoint.identification.algorithm
            zookeeper.ssl.keystore.location zookeeper.ssl.keystore.password zookeeper.ssl.keystore.type
            zookeeper.ssl.protocol zookeeper.ssl.truststore.location zookeeper.ssl.truststore.password
            zookeeper.ssl.truststore.type
            """);

    /** {@link KafkaSecurityNames} decides which of them a node can honour. */
    private static final Set<String> SECURITY = names("""
            authorizer.class.name delegation.token.expiry.check.interval.ms delegation.token.expiry.time.ms
            delegation.token.master.key delegation.token.max.lifetime.ms delegation.token.secret.key
            principal.builder.class sasl.client.callback.handler.class sasl.enabled.mechanisms sasl.jaas.config
            sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin sasl.kerberos.service.name
            sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor sasl.login.callback.handler.class
            sasl.login.class sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds
            sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor sasl.login.refresh.window.jitter
            sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms sasl.mechanism.controller.protocol
            sasl.mechanism.inter.broker.protocol sasl.oauthbearer.assertion.algorithm
            sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.exp.seconds
            sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.jti.include
            sasl.oauthbearer.assertion.claim.nbf.seconds sasl.oauthbearer.assertion.claim.sub
            sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
            sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.template.file
            sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
            sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
            sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
            sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.url
            sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class sasl.oauthbearer.scope
            sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name sasl.oauthbearer.token.endpoint.url
            sasl.server.callback.handler.class sasl.server.max.receive.size security.inter.broker.protocol
            security.providers ssl.allow.dn.changes ssl.allow.san.changes ssl.cipher.suites ssl.client.auth
            ssl.enabled.protocols ssl.endpoint.identification.algorithm ssl.engine.factory.class ssl.key.password
            ssl.keymanager.algorithm ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location
            ssl.keystore.password ssl.keystore.type ssl.protocol ssl.provider ssl.secure.random.implementation
            ssl.trustmanager.algorithm ssl.truststore.certificates ssl.truststore.location ssl.truststore.password
            ssl.truststore.type
            """);

    private KafkaKeys() {}

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    static Stream<String> all() {
        return Stream.of(NUMBERS, SWITCHES, TEXTS, SECURITY).flatMap(Set::stream);
    }

    /** Whether a node can ignore the key. An {@link IllegalArgumentException} if the value is not of the key's type. */
    static boolean isHarmless(String key, String value) {
        if (NUMBERS.contains(key) && !value.matches("[-+]?\\d*\\.?\\d+([eE][-+]?\\d+)?")) {
            throw new IllegalArgumentException("'" + value + "' is not a number; correct it, or remove the key");
        }
        if (SWITCHES.contains(key) && !value.matches("(?i)true|false")) {
            throw new IllegalArgumentException("'" + value + "' is not true or false; correct it, or remove the key");
        }
        return NUMBERS.contains(key) || SWITCHES.contains(key) || TEXTS.contains(key);
    }
}
