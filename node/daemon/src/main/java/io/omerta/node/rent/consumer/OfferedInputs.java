package io.omerta.node.rent.consumer;

import io.omerta.node.rent.ProgressListener;
import io.omerta.node.rent.offer.InputNotes;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.PartFetch;
import io.omerta.node.swarm.CachedInputs;
import io.omerta.node.swarm.CachedInputs.Archive;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The inputs of jobs that a provider may fetch, each only while it reserves a VM for that job. For use by several threads. */
public final class OfferedInputs {
    private final CachedInputs jobs;
    private final Set<Offering> open = ConcurrentHashMap.newKeySet();

    public OfferedInputs(CachedInputs jobs) {
        this.jobs = jobs;
    }

    /** The inputs of one reservation, which may have none. */
    final class Offering implements AutoCloseable {
        private final PeerId provider;
        private final Optional<Archive> archive;

        private Offering(PeerId provider, Optional<Archive> archive) {
            this.provider = provider;
            this.archive = archive;
        }

        Note addTo(Note reservation) {
            return archive.map(inputs -> InputNotes.ask(reservation, inputs.part()))
                    .orElse(reservation);
        }

        /** Waits for the image and the inputs, and says what has become of the inputs. */
        void await(ImageWatch watch, ProgressListener say) throws IOException {
            Note state = watch.andInputs(
                            archive.map(inputs -> inputs.part().bytes()).orElse(0L))
                    .await();
            if (archive.isPresent()) {
                say.line(CachedInputs.NEWS + outcome(state));
            }
        }

        @Override
        public void close() {
            open.remove(this);
        }
    }

    private static String outcome(Note state) {
        String uncached = "not cached by this provider, and sent to each VM: ";
        return InputNotes.outcome(state)
                .map(outcome -> switch (outcome) {
                    case FOUND -> "found in the provider's cache";
                    case STORED -> "sent to the provider's cache";
                    case REPLACED -> "the provider's cached copy was damaged, so they were sent again";
                    case REFUSED -> uncached + InputNotes.refusal(state);
                })
                .orElse(uncached + "its release has no input cache");
    }

    /** @param network of the VM, which for a job is the job's id */
    Offering offer(String network, PeerId provider) throws IOException {
        Offering offering = new Offering(provider, jobs.of(network));
        open.add(offering);
        return offering;
    }

    /** Answers a provider that asks for a piece of inputs that it is offered; null for any other question. */
    public byte @Nullable [] piece(PeerId from, Note question) throws IOException {
        Optional<Archive> asked = open.stream()
                .filter(offering ->
                        offering.provider.equals(from) && question.about().equals("part"))
                .flatMap(offering -> offering.archive.stream())
                .filter(archive -> Objects.equals(archive.part().hash(), question.hash("hash")))
                .findAny();
        return asked.isEmpty() ? null : PartFetch.piece(asked.get().file(), question);
    }
}
