package org.tallystick.p2p;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.NodeId;

/**
 * Peer scoring. Penalty points accumulate and halve every minute; at about a hundred the node is temporarily banned. Scores are
 * held in a bounded LRU cache. I/O thread only.
 */
final class PeerReputation {
    /** The penalty for misbehaviour reported by the node. */
    static final int COMPLAINT = 10;
    /** The penalty for a framing violation, which no correct node commits. */
    static final int VIOLATION = 40;

    private static final int BAN_THRESHOLD = 95; // 100, minus the decay of ten penalties within a few seconds
    private static final int MAX_NODES = 1024;
    private static final double HALF_LIFE_NANOS = 60e9;

    private final Duration ban;
    private final Map<NodeId, Score> scores = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<NodeId, Score> eldest) {
            return size() > MAX_NODES;
        }
    };

    PeerReputation(Duration ban) {
        this.ban = ban;
    }

    /** Adds points unless the node is already banned; returns true if this triggers a ban. */
    boolean add(NodeId node, int points, long now) {
        if (!bannedFor(node, now).isZero()) {
            return false;
        }
        Score score = scores.computeIfAbsent(node, id -> new Score(now));
        score.points = score.points * Math.pow(0.5, (now - score.since) / HALF_LIFE_NANOS) + points;
        score.since = now;
        if (score.points < BAN_THRESHOLD) {
            return false;
        }
        score.points = 0;
        score.banned = true;
        score.bannedUntil = now + ban.toNanos();
        return true;
    }

    /** The remaining ban duration; zero if the node is not banned. */
    Duration bannedFor(NodeId node, long now) {
        Score score = scores.get(node);
        if (score == null || !score.banned || score.bannedUntil - now <= 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(score.bannedUntil - now);
    }

    private static final class Score {
        double points;
        long since;
        boolean banned;
        long bannedUntil;

        Score(long since) {
            this.since = since;
        }
    }
}
