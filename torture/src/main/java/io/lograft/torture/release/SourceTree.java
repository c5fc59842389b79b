package io.lograft.torture.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The git work tree under test. */
record SourceTree(Path root) {
    /** Matches the lines of {@code git ls-tree} for documents, tests and tools. Any other file is part of the product. */
    private static final Pattern NOT_PRODUCT =
            Pattern.compile("\t(docs|torture|bench|compat|examples|testdata|\\.ci)/|/src/test/|\\.md$");

    String commit() throws IOException, InterruptedException {
        return git("rev-parse", "HEAD").strip();
    }

    /** Equal for commits with the same product sources, so results survive a rebase or a change to the documents. */
    Sources sources() throws IOException, InterruptedException {
        List<String> files = git("ls-tree", "-r", "HEAD")
                .lines()
                .filter(NOT_PRODUCT.asPredicate().negate())
                .toList();
        return new Sources(hash(files.stream()), hash(files.stream().filter(file -> !file.contains("\tconnect/"))));
    }

    private static String hash(Stream<String> files) {
        return UUID.nameUUIDFromBytes(files.collect(Collectors.joining("\n")).getBytes(UTF_8))
                .toString();
    }

    /** Throws if the tree differs from the commit in anything but the files that the check writes. */
    void requireCleanAt(String commit) throws IOException, InterruptedException {
        String changes = git(
                "status",
                "--porcelain",
                "--untracked-files=normal",
                "--",
                ".",
                ":!" + Results.FILE + "*",
                ":!" + ReliabilityPage.FILE);
        if (!changes.isEmpty()) {
            throw new IOException("results must belong to a commit; commit or stash these changes:\n" + changes);
        }
        if (!commit().equals(commit)) {
            throw new IOException("HEAD moved from " + commit + " during the run; run the command again to resume");
        }
    }

    String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        if (git.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed; the release check needs a git clone");
        }
        return output;
    }
}
