package io.lograft.torture.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The git work tree under test. */
record SourceTree(Path root) {
    String commit() throws IOException, InterruptedException {
        return output("git", "rev-parse", "HEAD").strip();
    }

    List<String> suites() throws IOException, InterruptedException {
        return output(root.resolve(".ci/run").toAbsolutePath().toString(), "--list-suites")
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Brings a second tree to this one's commit. It keeps what it has built. */
    void copyTo(Path directory) throws IOException, InterruptedException {
        String copy = directory.toAbsolutePath().toString();
        if (!Files.isDirectory(directory.resolve(".git"))) {
            output("git", "clone", "--quiet", "--shared", "--no-checkout", ".", copy);
        }
        output("git", "-C", copy, "checkout", "--quiet", "--force", "--detach", commit());
    }

    /** Throws if the tree differs from the commit in anything but the published results. */
    void requireCleanAt(String commit) throws IOException, InterruptedException {
        String changes =
                output("git", "status", "--porcelain", "--untracked-files=normal", "--", ".", ":!docs/results");
        if (!changes.isEmpty()) {
            throw new IOException("results must belong to a commit; commit or stash these changes:\n" + changes);
        }
        if (!commit().equals(commit)) {
            throw new IOException("HEAD moved from " + commit + " during the run; run the command again to resume");
        }
    }

    /** Runs a command in the root. */
    String output(String... command) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(child.getInputStream().readAllBytes(), UTF_8);
        if (child.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed; the release check needs a complete git clone");
        }
        return output;
    }
}
