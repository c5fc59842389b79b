package io.lograft.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** The parts of a Markdown file that the documentation tests check. */
record MarkdownPage(Path file, Node document) {
    static MarkdownPage read(Path file) throws IOException {
        return new MarkdownPage(file, Parser.builder().build().parse(Files.readString(file)));
    }

    /** The fenced blocks of this language, in order. */
    List<String> blocks(String language) {
        return all(FencedCodeBlock.class)
                .filter(block -> block.getInfo().equals(language))
                .map(block -> block.getLiteral().strip())
                .toList();
    }

    /** The destinations of links and images. */
    List<String> links() {
        return Stream.concat(
                        all(Link.class).map(Link::getDestination),
                        all(Image.class).map(Image::getDestination))
                .toList();
    }

    /** The code spans. */
    List<String> code() {
        return all(Code.class).map(Code::getLiteral).toList();
    }

    /** The anchors that GitHub generates for the headings. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        all(Heading.class).map(TextContentRenderer.builder().build()::render).forEach(title -> {
            String name = title.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String unique = name;
            for (int i = 1; !anchors.add(unique); i++) {
                unique = name + "-" + i;
            }
        });
        return anchors;
    }

    private <T extends Node> Stream<T> all(Class<T> type) {
        return descendants(document).filter(type::isInstance).map(type::cast);
    }

    private static Stream<Node> descendants(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext)
                .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
