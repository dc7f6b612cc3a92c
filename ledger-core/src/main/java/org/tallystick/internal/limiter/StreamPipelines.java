package org.tallystick.internal.limiter;

import java.util.IdentityHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Charges each element that enters a stream pipeline for all of the pipeline's stages. The JDK may visit every stage for it,
 * even if the first one drops the element. Not thread-safe.
 */
final class StreamPipelines {
    private static final int STEPS_PER_STAGE = 4;

    private final ExecutionLimiter limiter;
    private final IdentityHashMap<Object, Pipeline> byLastStage = new IdentityHashMap<>();
    private Pipeline growing; // no contract code runs while a stage is added

    private final class Pipeline {
        private int stages;

        void chargeElement() {
            limiter.step(STEPS_PER_STAGE * stages);
        }
    }

    StreamPipelines(ExecutionLimiter limiter) {
        this.limiter = limiter;
    }

    /** Counts a stage, and returns the stream to add it to. The first stage is preceded by one that charges. */
    Object beforeStage(Object stream) {
        Pipeline known = byLastStage.get(stream);
        Pipeline pipeline = known == null ? new Pipeline() : known;
        growing = pipeline;
        limiter.nest(++pipeline.stages);
        if (known != null) {
            return stream;
        } else if (stream instanceof IntStream numbers) {
            return numbers.peek(number -> pipeline.chargeElement());
        } else if (stream instanceof LongStream numbers) {
            return numbers.peek(number -> pipeline.chargeElement());
        }
        return ((Stream<?>) stream).peek(item -> pipeline.chargeElement());
    }

    void afterStage(Object stream) {
        byLastStage.put(stream, growing);
    }
}
