package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.features.queues.window.Taken;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;

/**
 * Writes a window's dead records to the dead-letter topic, a batch at a time. A record is finished only once its letter is committed, so a letter can
 * be repeated but not lost. Owned by the partition's loop.
 */
final class DeadLetters {
    private static final int READ_BYTES_MAX = 64 << 10;
    private static final long RETRY_MS = 250;
    private static final long REFUSED_RETRY_MS = 10_000;

    private final QueueLeadership led;
    private final Window window;
    private final StateWrites writes;
    private final Runnable onChange;
    private final ReadMemory memory;
    private boolean busy;
    private String problem = "";

    DeadLetters(QueueLeadership led, Window window, StateWrites writes, Runnable onChange) {
        this.led = led;
        this.window = window;
        this.writes = writes;
        this.onChange = onChange;
        this.memory = new ReadMemory(led.node().memory().responses());
    }

    /** Why the last attempt failed; empty once no dead record is left. */
    String problem() {
        return problem;
    }

    void close() {
        memory.close();
    }

    void proceed() {
        if (!window.hasDead()) {
            problem = "";
        }
        Taken dead = busy || !window.hasDead() ? Taken.NONE : window.dead(READ_BYTES_MAX, led.nowMs());
        if (dead.isEmpty()) {
            return;
        }
        busy = true;
        if (window.settings().deadLetterTopic().isEmpty()) {
            window.sendToDeadLetters(dead.records(), false);
            end(0);
        } else if (target().isPresent()) {
            // A leader that has been replaced must not bury what the next one delivers.
            writes.await(committed -> {
                if (!committed) {
                    end(RETRY_MS);
                } else if (memory.reservation().reserve(dead.bytes(), () -> led.schedule(0, () -> read(dead)))) {
                    read(dead);
                }
            });
            writes.flush();
        }
    }

    /** Ends the attempt if the topic takes no letters. */
    private Optional<TopicImage> target() {
        ClusterImage image = led.node().image();
        String name = window.settings().deadLetterTopic();
        Optional<String> refusal = QueueSettings.deadLetterProblem(image, name);
        refusal.ifPresent(why -> {
            problem = why;
            end(RETRY_MS);
        });
        return refusal.isPresent() ? Optional.empty() : Optional.of(image.topic(name));
    }

    private void read(Taken dead) {
        TakenRead.start(led, dead, memory, read -> {
            TopicImage source = led.node().image().topic(led.id.topicId());
            List<Taken.Delivery> absent = read.failed()
                    ? dead.records().stream()
                            .filter(one -> one.offset() < read.logStartOffset())
                            .toList()
                    : read.missing();
            if (led.isOver() || source == null || read.lackedMemory()) {
                end(RETRY_MS);
                return;
            }
            if (read.failed() && absent.isEmpty()) {
                window.dropBelow(read.logStartOffset());
                refused(dead.records(), read.failure());
                return;
            }
            target().ifPresent(target -> {
                DeadLetterBatch deadLetters = new DeadLetterBatch(led, source.name(), target, window.settings());
                absent.forEach(deadLetters::onAbsent);
                if (!read.failed()) {
                    QueueRecords.decode(led.here.cursor(), read.batches(), read.found(), deadLetters);
                }
                window.sendToDeadLetters(deadLetters.circular(), false);
                write(deadLetters, target, dead.records().get(0));
            });
        });
    }

    private void write(DeadLetterBatch deadLetters, TopicImage target, Taken.Delivery first) {
        if (deadLetters.included().isEmpty()) {
            if (deadLetters.problem().isEmpty()) {
                end(0);
            } else {
                refused(List.of(first), deadLetters.problem());
            }
            return;
        }
        List<Taken.Delivery> included = deadLetters.included();
        DeadLetterWrite.start(
                led, target, led.id.partition() % target.partitions().size(), deadLetters.build(), error -> {
                    ErrorCode code = Messages.code(error);
                    // A validation error may quote the record, and describing a queue needs no right to read it.
                    String reason = code == ErrorCode.INVALID_BATCH
                            ? "it fails the topic's validation of schemas or timestamps; relax those settings"
                            : error.getMessage();
                    String why = "the dead-letter topic '" + target.name() + "' took no letter: " + reason;
                    if (code == ErrorCode.NONE) {
                        window.sendToDeadLetters(included, true);
                        end(0);
                    } else if (code.retriable()) {
                        problem = why;
                        end(RETRY_MS);
                    } else {
                        refused(included, why);
                    }
                });
    }

    /** One record can be the cause, so each is tried alone, and then only now and then. */
    private void refused(List<Taken.Delivery> records, String why) {
        problem = "offset " + records.get(0).offset() + ": " + why;
        window.postpone(records, led.nowMs() + (records.size() == 1 ? REFUSED_RETRY_MS : 0));
        end(0);
    }

    private void end(long pauseMs) {
        memory.reservation().release();
        led.schedule(pauseMs, () -> {
            busy = false;
            onChange.run();
        });
    }
}
