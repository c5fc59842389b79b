package io.lograft.cli.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

final class RuleOptionsTest {
    @Command
    private static final class Grant {
        @Mixin
        private RuleOptions rules;
    }

    private static List<String> sentences(String arguments) {
        RuleOptions rules = CommandLine.populateCommand(new Grant(), arguments.split(" ", -1)).rules;
        rules.refuseGlobs();
        return rules.acls().stream().map(AclText::sentence).toList();
    }

    @Test
    void eachOperationAppliesToTheResourcesThatHaveIt() {
        assertEquals(
                List.of(
                        "allow User:a read on topic 't'",
                        "allow User:a write on topic 't'",
                        "allow User:a read on group 'g'"),
                sentences("--user a --topic t --group g --operation read,Write"));
    }

    @Test
    void theClusterIsNeverAPrefix() {
        assertEquals(
                List.of(
                        "deny User:a describe-configs on topic prefix 't' from 10.0.0.1",
                        "deny User:a describe-configs on the cluster from 10.0.0.1"),
                sentences(
                        "--user User:a --topic t --cluster --prefix --deny --host 10.0.0.1 --operation DescribeConfigs"));
    }

    @ParameterizedTest
    @CsvSource({
        "--operation read, no resource is given",
        "--group g --operation write, group 'g' has no operation write",
        "--topic t --group g --operation write, group 'g' has no operation write",
        "--topic t --operation consume, is not an operation",
        "--group= --operation read, --group is empty",
        "--topic t --host= --operation read, --host is empty",
        "--topic orders-* --operation read, --prefix with the start"
    })
    void mistakesAreNamed(String arguments, String expected) {
        String message = assertThrows(ParameterException.class, () -> sentences("--user a " + arguments))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }
}
