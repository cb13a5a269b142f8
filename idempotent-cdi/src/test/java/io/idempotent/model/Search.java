// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

import io.idempotent.model.Move.Kind;
import io.idempotent.model.World.Step;
import org.jspecify.annotations.Nullable;

/** Visits every world that a number of attempts can reach. It searches breadth first, so each path is a shortest one. */
record Search(Operation operation, Set<Rule> omitted, int attempts) {

    /** A world that the search has reached. */
    private static final class Node {
        final World world;
        final @Nullable Node previous;
        final String lastMove;

        /** The nodes that lead here without a fault. */
        final List<Node> soundSources = new ArrayList<>();

        Node(World world, @Nullable Node previous, String lastMove) {
            this.world = world;
            this.previous = previous;
            this.lastMove = lastMove;
        }

        String describe(Guarantee broken) {
            Deque<String> path = new ArrayDeque<>();
            for (Node node = this; node.previous != null; node = node.previous) {
                path.addFirst(node.lastMove);
            }
            return broken.violation + ": " + String.join("; ", path) + ".";
        }
    }

    /** Describes the shortest path to a violation of one of these guarantees. Returns empty if they all hold. */
    Optional<String> findViolation(Set<Guarantee> guarantees) {
        Predicate<World> isBroken = world -> world.broken.stream().anyMatch(guarantees::contains);
        List<Node> all = explore(Set.of(Kind.values()), isBroken);
        Node last = all.get(all.size() - 1);
        Optional<String> violation = last.world.broken.stream()
                .filter(guarantees::contains)
                .findFirst()
                .map(last::describe);
        if (violation.isEmpty() && guarantees.contains(Guarantee.PROGRESS)) {
            violation = findDeadEnd(all).map(node -> node.describe(Guarantee.PROGRESS));
        }
        if (violation.isEmpty() && guarantees.contains(Guarantee.PROMPT_PROGRESS)) {
            List<Node> calm = explore(Set.of(Kind.STEP), world -> false);
            violation = findDeadEnd(calm).map(node -> node.describe(Guarantee.PROMPT_PROGRESS));
        }
        return violation;
    }

    /** Returns the nodes in the order of their distance from the start. It ends early with the first one that is wanted. */
    private List<Node> explore(Set<Kind> kinds, Predicate<World> isWanted) {
        List<Node> nodes = new ArrayList<>(List.of(new Node(new World(), null, "")));
        Map<List<?>, Node> known = new HashMap<>(Map.of(new World().identify(), nodes.get(0)));
        for (int next = 0; next < nodes.size(); next++) {
            Node from = nodes.get(next);
            for (Move move : new Protocol(operation, omitted, from.world).listMoves(attempts)) {
                if (!kinds.contains(move.kind())) {
                    continue;
                }
                Node to = known.computeIfAbsent(move.next().identify(), unknown -> {
                    nodes.add(new Node(move.next(), from, move.words()));
                    return nodes.get(nodes.size() - 1);
                });
                if (isWanted.test(to.world)) {
                    return nodes;
                }
                if (move.kind() != Kind.FAULT) {
                    to.soundSources.add(from);
                }
            }
        }
        return nodes;
    }

    /** Finds a node from which only a fault could lead to a world in which one more retry gets its turn. */
    private Optional<Node> findDeadEnd(List<Node> nodes) {
        Queue<Node> open = new ArrayDeque<>();
        nodes.stream().filter(node -> admitsRetry(node.world)).forEach(open::add);
        Set<Node> alive = new HashSet<>(open);
        while (!open.isEmpty()) {
            open.remove().soundSources.stream().filter(alive::add).forEach(open::add);
        }
        return nodes.stream().filter(node -> !alive.contains(node)).findFirst();
    }

    /** The retry of an expired token gets a final rejection, which is all that it can expect. */
    private boolean admitsRetry(World world) {
        return world.hasTokenExpired || getsItsTurn(world.copy().addAttempt(), world.attempts.size());
    }

    /** Returns whether an attempt's own steps let it run or replay. A caller that waits for a lock must run. */
    private boolean getsItsTurn(World world, int attempt) {
        Step step = world.attempts.get(attempt).step();
        if (step == Step.RUN || (step == Step.MARK_REDIS && operation != Operation.LOCK)) {
            return true;
        }
        return new Protocol(operation, omitted, world)
                .listMovesOf(attempt).stream()
                        .anyMatch(move -> move.kind() == Kind.STEP && getsItsTurn(move.next(), attempt));
    }
}
