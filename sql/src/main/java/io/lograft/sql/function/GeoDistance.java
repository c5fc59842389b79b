package io.lograft.sql.function;

import java.util.Locale;
import org.apache.flink.table.functions.ScalarFunction;
import org.jspecify.annotations.Nullable;

/** The great-circle distance between two points in degrees, by the haversine formula. */
public final class GeoDistance extends ScalarFunction {
    private static final long serialVersionUID = 1L;
    private static final double RADIUS_KM = 6371;
    private static final double RADIUS_MILES = 3959;

    private final boolean checksLatitudes;

    /** @param checksLatitudes false for the plans that 0.2.0 stored, which continue a latitude beyond the pole */
    GeoDistance(boolean checksLatitudes) {
        this.checksLatitudes = checksLatitudes;
    }

    public @Nullable Double eval(
            @Nullable Double lat1, @Nullable Double lon1, @Nullable Double lat2, @Nullable Double lon2) {
        return eval(lat1, lon1, lat2, lon2, "KM");
    }

    public @Nullable Double eval(
            @Nullable Double lat1,
            @Nullable Double lon1,
            @Nullable Double lat2,
            @Nullable Double lon2,
            @Nullable String unit) {
        if (lat1 == null || lon1 == null || lat2 == null || lon2 == null || unit == null) {
            return null;
        }
        if (checksLatitudes && (Math.abs(lat1) > 90 || Math.abs(lat2) > 90)) {
            return null;
        }
        double haversine = Math.pow(Math.sin(Math.toRadians(lat2 - lat1) / 2), 2)
                + Math.cos(Math.toRadians(lat1))
                        * Math.cos(Math.toRadians(lat2))
                        * Math.pow(Math.sin(Math.toRadians(lon2 - lon1) / 2), 2);
        double angle = 2 * Math.asin(Math.min(1, Math.sqrt(haversine)));
        return switch (unit.toUpperCase(Locale.ROOT)) {
            case "KM", "KILOMETER", "KILOMETERS" -> angle * RADIUS_KM;
            case "MI", "MILE", "MILES" -> angle * RADIUS_MILES;
            default -> null;
        };
    }
}
