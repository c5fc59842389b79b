package io.lograft.bench.kafka;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** How often a Kafka node has flushed a log to disk; it says so through JMX only. */
public final class KafkaFlushes implements AutoCloseable {
    private static final String FLUSHES = "kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs";

    private final JMXConnector connector;

    private KafkaFlushes(JMXConnector connector) {
        this.connector = connector;
    }

    public static KafkaFlushes of(NodeProcess node) throws IOException {
        try {
            VirtualMachine machine =
                    VirtualMachine.attach(Long.toString(node.handle().pid()));
            try {
                return new KafkaFlushes(
                        JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException refused) {
            throw new IOException("the JVM of Kafka node " + node.id() + " cannot be asked: " + refused, refused);
        }
    }

    /** Since the node's start. */
    public long count() throws IOException {
        try {
            return (Long) connector.getMBeanServerConnection().getAttribute(new ObjectName(FLUSHES), "Count");
        } catch (JMException absent) {
            throw new IOException("Kafka does not tell " + FLUSHES + ": " + absent, absent);
        }
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
