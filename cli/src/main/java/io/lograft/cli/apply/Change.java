package io.lograft.cli.apply;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.service.command.Terminal;
import java.io.IOException;

/**
 * One line of the difference between the files and the cluster.
 *
 * @param kind cluster, topic, user, acl, quota, registry or schema
 * @param name empty for the cluster and the registry
 * @param detail may be empty
 */
record Change(Action action, String kind, String name, String detail) {
    enum Action {
        create('+'),
        update('~'),
        delete('-');

        private final char sign;

        Action(char sign) {
            this.sign = sign;
        }
    }

    String line() {
        return Terminal.printable(action.sign + " " + kind + (name.isEmpty() ? "" : " " + name)
                + (detail.isEmpty() ? "" : ": " + detail));
    }

    void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("action", action.name());
        json.writeStringField("kind", kind);
        json.writeStringField("name", name);
        json.writeStringField("detail", detail);
        json.writeEndObject();
    }
}
