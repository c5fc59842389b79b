package io.lograft.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.lograft.broker.BrokerApi;
import io.lograft.dataplane.NodeDataPlane;
import io.lograft.features.api.FeatureDefinition;
import io.lograft.metadata.controller.Controller;
import io.lograft.metadata.session.BrokerSession;
import io.lograft.server.feature.Features;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each feature has one home, and one assembly connects them. */
final class FeaturesTest {
    private static final String FEATURES = "io.lograft.features.";

    private final JavaClasses classes = ProductClasses.load();

    /** The names of the packages below {@code features}, apart from the API. */
    private Set<String> homes() {
        return classes.stream()
                .map(JavaClass::getName)
                .filter(name -> name.startsWith(FEATURES))
                .map(FeaturesTest::homeOf)
                .filter(home -> !home.equals("api"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String homeOf(String className) {
        return className.substring(FEATURES.length(), className.indexOf('.', FEATURES.length()));
    }

    @Test
    void noOtherFeatureAndNoOtherModuleImportsAFeature() {
        for (String home : homes()) {
            String own = FEATURES + home + "..";
            noClasses()
                    .that()
                    .resideOutsideOfPackage(own)
                    .and()
                    .doNotBelongToAnyOf(Features.class)
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(own)
                    .because("a feature registers itself, and uses another only through the broker's calls")
                    .check(classes);
        }
    }

    @Test
    void everyFeatureIsInTheList() {
        List<FeatureDefinition> listed = Features.collect(List::of);

        assertEquals(
                homes(),
                listed.stream()
                        .map(feature -> homeOf(feature.getClass().getName()))
                        .collect(Collectors.toSet()));
    }

    @Test
    void onlyTheAssemblyBuildsABrokerOrAController() {
        Set<String> parts = Stream.of(NodeDataPlane.class, BrokerApi.class, BrokerSession.class, Controller.class)
                .map(Class::getName)
                .collect(Collectors.toSet());

        Set<String> builders = classes.stream()
                .flatMap(type -> type.getConstructorCallsFromSelf().stream())
                .filter(call -> parts.contains(call.getTargetOwner().getName())
                        && !call.getOriginOwner().equals(call.getTargetOwner()))
                .map(call -> call.getOriginOwner().getPackageName())
                .collect(Collectors.toSet());

        assertEquals(Set.of("io.lograft.server.assembly"), builders);
    }
}
