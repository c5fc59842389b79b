package io.lograft.service.sql;

import java.util.Map;

/** What needs the libraries of the {@code sql} module. The launcher selects its class path. */
public interface SqlRuntime {
    /** Throws if a setting is invalid. */
    void validate(Map<String, String> settings) throws Exception;

    /** Runs a server until the process is stopped. */
    void runServer(Map<String, String> settings) throws Exception;
}
