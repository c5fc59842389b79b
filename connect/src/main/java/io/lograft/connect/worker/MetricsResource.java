package io.lograft.connect.worker;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The JMX metrics of Connect and MirrorMaker in Prometheus' text format, as {@code kafka_connect_GROUP_NAME}. The samples have no type,
 * because JMX gives none. Micrometer needs one, drops {@code _total} from a gauge's name, and writes integers as {@code 5.36870912E8}.
 */
@Path("/metrics")
public final class MetricsResource {
    private final MBeanServer beans = ManagementFactory.getPlatformMBeanServer();

    @GET
    @Produces("text/plain; version=0.0.4; charset=utf-8")
    public String metrics() throws JMException {
        Set<String> samples = new TreeSet<>();
        for (ObjectName bean : beans.queryNames(new ObjectName("kafka.connect*:type=*,*"), null)) {
            String prefix = "kafka_connect_"
                    + identifier(bean.getKeyProperty("type").replaceAll("^connect-|-metrics$", "")) + "_";
            for (Attribute attribute : attributes(bean)) {
                Map<String, String> labels = labels(bean);
                if (attribute.getValue() instanceof Number number && Double.isFinite(number.doubleValue())) {
                    samples.add(sample(prefix + identifier(attribute.getName()), labels, number));
                } else if (attribute.getName().equals("status")) {
                    labels.put("status", String.valueOf(attribute.getValue()));
                    samples.add(sample(prefix + "status", labels, 1));
                }
            }
        }
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        samples.add(sample("kafka_connect_heap_used_bytes", Map.of(), heap.getUsed()));
        samples.add(sample("kafka_connect_heap_max_bytes", Map.of(), heap.getMax()));
        return String.join("", samples);
    }

    private List<Attribute> attributes(ObjectName bean) throws JMException {
        try {
            String[] names = Arrays.stream(beans.getMBeanInfo(bean).getAttributes())
                    .map(MBeanAttributeInfo::getName)
                    .toArray(String[]::new);
            return beans.getAttributes(bean, names).asList();
        } catch (InstanceNotFoundException taskStopped) {
            return List.of();
        }
    }

    private static Map<String, String> labels(ObjectName bean) {
        Map<String, String> labels = new TreeMap<>();
        bean.getKeyPropertyList()
                .forEach((key, value) ->
                        labels.put(identifier(key), value.startsWith("\"") ? ObjectName.unquote(value) : value));
        labels.remove("type");
        return labels;
    }

    private static String sample(String name, Map<String, String> labels, Number value) {
        String pairs = labels.entrySet().stream()
                .map(label -> label.getKey() + "=\"" + escape(label.getValue()) + "\"")
                .collect(Collectors.joining(","));
        return name + (pairs.isEmpty() ? "" : "{" + pairs + "}") + " " + value + "\n";
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private static String identifier(String text) {
        return text.replaceAll("\\W|(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }
}
