package io.lograft.cli.common;

/**
 * Every exit code of a command and of a node, and what to do about it: {@code lograft errors} and {@code docs/errors.md}
 * are made from this table.
 */
public enum ExitStatus {
    DONE(ExitCode.DONE, "done", "nothing to do"),
    FAILED(
            ExitCode.FAILED,
            "it failed; of commands that check something: something was found",
            "the message says what, why and what to do; look up the code that it ends with"),
    USAGE(
            ExitCode.USAGE,
            "an argument, or an option of the node, is wrong",
            "correct what the message names; `--help` describes the command, docs/options.md the options of a node"),
    CANNOT_CONNECT(
            ExitCode.CANNOT_CONNECT,
            "no node could be reached",
            "check the addresses, and that the cluster runs (`lograft status` for a local one)"),
    OUT_OF_MEMORY(
            3,
            "of a node, or of a command that had connected: Java had no memory left",
            "give it more, for example LOGRAFT_HEAP_OPTS=-Xmx1g"),
    NOT_ALLOWED(ExitCode.NOT_ALLOWED, "the caller may not do this", "do it as somebody who may"),
    NOT_FOUND(
            ExitCode.NOT_FOUND,
            "the topic, partition, group, broker or other thing that was named does not exist",
            "check the spelling; the message names the command that lists what there is"),
    HALTED(
            70,
            "the node halted itself: its last disk failed, a disk hung, or an invariant was violated",
            "find the cause in its log before it is started again; other replicas have taken over"),
    INTERRUPTED(130, "ended by Ctrl-C (SIGINT)", "nothing to do: what was sent before is flushed"),
    KILLED(
            137,
            "killed (SIGKILL), by somebody or by the system for want of memory",
            "the system's log (`dmesg`) tells if it was for memory"),
    TERMINATED(143, "ended by SIGTERM, in good order", "nothing to do");

    private final int code;
    private final String meaning;
    private final String remedy;

    ExitStatus(int code, String meaning, String remedy) {
        this.code = code;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    public int code() {
        return code;
    }

    /** What it means, in one line. */
    public String meaning() {
        return meaning;
    }

    /** What to do, in one line. */
    public String remedy() {
        return remedy;
    }
}
