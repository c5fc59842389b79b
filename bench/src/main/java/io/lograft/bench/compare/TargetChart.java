package io.lograft.bench.compare;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Renders Lograft's advantage over Kafka for each measured {@link Target} as SVG bars on a logarithmic axis. */
@NullMarked
final class TargetChart {
    private static final int WIDTH = 900;
    private static final int PLOT_LEFT = 400;
    private static final int PLOT_TOP = 64;
    private static final int ROW_HEIGHT = 36;
    private static final int BAR_HEIGHT = 13;
    private static final int DOUBLING_WIDTH = 50;

    /** The axis runs from 2 to the one power to 2 to the other; longer bars are cut off. */
    private static final int POWER_MIN = -2;

    private static final int POWER_MAX = 6;

    /** The chart has its own background, so it stays readable where the page's theme differs from the system's. */
    private static final String STYLE = """
            <style>
            svg { font: 12px sans-serif }
            .page { fill: #fff } text, .must { fill: #1f2328 } .grid { fill: #d0d7de } .bar0 { fill: #e69f00 } .bar1 { fill: #0072b2 }
            @media (prefers-color-scheme: dark) {
              .page { fill: #0d1117 } text, .must { fill: #e6edf3 } .grid { fill: #3d444d } .bar1 { fill: #56b4e9 }
            }
            </style>
            """;

    private final StringBuilder shapes = new StringBuilder();

    private TargetChart() {}

    static String of(Results results) {
        List<Target> targets = Target.ALL.stream()
                .filter(target -> target.goal() != null
                        && Target.LOGRAFT.stream()
                                .anyMatch(own -> target.ratio(results, own).isPresent()))
                .toList();
        int bottom = PLOT_TOP + ROW_HEIGHT * targets.size();
        int height = bottom + 28;
        TargetChart chart = new TargetChart();
        chart.rectangle("page", 0, 0, WIDTH, height);
        chart.legend();
        chart.axis(bottom);
        for (int i = 0; i < targets.size(); i++) {
            chart.row(targets.get(i), results, PLOT_TOP + ROW_HEIGHT * i);
        }
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 " + WIDTH + " " + height
                + "\">\n<title>Lograft compared with Kafka</title>\n" + STYLE + chart.shapes + "</svg>\n";
    }

    private void legend() {
        text(16, 22, "start", "How many times better than Kafka: a higher rate, or less time, CPU or memory");
        rectangle("bar0", 16, 35, BAR_HEIGHT, BAR_HEIGHT);
        text(34, 46, "start", "Lograft with Kafka's client");
        rectangle("bar1", 216, 35, BAR_HEIGHT, BAR_HEIGHT);
        text(234, 46, "start", "Lograft with its own client");
        rectangle("must", 416, 33, 2, BAR_HEIGHT + 4);
        text(424, 46, "start", "required ratio");
    }

    private void axis(int bottom) {
        for (int power = POWER_MIN; power <= POWER_MAX; power++) {
            int x = x(Math.pow(2, power));
            rectangle("grid", x, PLOT_TOP, 1, bottom - PLOT_TOP);
            text(
                    x,
                    bottom + 16,
                    "middle",
                    power == 0 ? "Kafka" : power < 0 ? "1/" + (1 << -power) : (1 << power) + "×");
        }
    }

    private void row(Target target, Results results, int top) {
        Target.Goal goal = Objects.requireNonNull(target.goal());
        text(PLOT_LEFT - 10, top + ROW_HEIGHT / 2 + 3, "end", target.title());
        for (int i = 0; i < Target.LOGRAFT.size(); i++) {
            Optional<Double> advantage =
                    target.ratio(results, Target.LOGRAFT.get(i)).map(goal::advantage);
            if (advantage.isPresent()) {
                int end = x(advantage.get());
                int y = top + 4 + (BAR_HEIGHT + 1) * i;
                rectangle("bar" + i, Math.min(end, x(1)), y, Math.max(1, Math.abs(end - x(1))), BAR_HEIGHT);
                text(WIDTH - 16, y + BAR_HEIGHT - 2, "end", Figure.format(advantage.get()) + "×");
            }
        }
        rectangle("must", x(goal.advantage(goal.must())) - 1, top + 2, 2, ROW_HEIGHT - 5);
    }

    private static int x(double advantage) {
        double power = Math.max(POWER_MIN, Math.min(POWER_MAX, Math.log(advantage) / Math.log(2)));
        return PLOT_LEFT + (int) Math.round((power - POWER_MIN) * DOUBLING_WIDTH);
    }

    private void rectangle(String style, int x, int y, int width, int height) {
        shapes.append(String.format(
                Locale.ROOT,
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>\n",
                style,
                x,
                y,
                width,
                height));
    }

    private void text(int x, int y, String anchor, String content) {
        shapes.append(String.format(
                Locale.ROOT, "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>\n", x, y, anchor, content));
    }
}
