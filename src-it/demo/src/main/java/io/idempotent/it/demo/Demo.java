// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.io.PrintStream;
import java.time.Duration;

import io.idempotent.it.Installation;
import io.idempotent.it.SampleClient;

/**
 * Plays a payment channel, somebody who clicks too often and a client that never hears a response, each against an
 * plain method, then against the same method with {@code @Idempotent}.
 */
public final class Demo {
    private static final Plan PLAN = new Plan("alipay", 200, 5);
    private static final Plan ORDERS = new Plan("orders", 1, 100);
    private static final Plan TRANSFERS = new Plan("transfers", 100, 3);
    private static final int FAILING_PERCENT = 30;
    private static final int LATE_PERCENT = 20;
    private static final Duration LATENESS = PaymentChannel.ANSWER_LIMIT.plusMillis(500);

    private final Installation installation;
    private final DemoPage stage;
    private final Switches switches;
    private final PrintStream out;

    private Demo(Installation installation, DemoPage stage, Switches switches, PrintStream out) {
        this.installation = installation;
        this.stage = stage;
        this.switches = switches;
        this.out = out;
    }

    public static void main(String[] arguments) throws InterruptedException {
        endWithParent();
        System.exit(run(Switches.given(), System.out) ? 0 : 1);
    }

    private static boolean run(Switches switches, PrintStream out) throws InterruptedException {
        try (DemoPage stage = new DemoPage(PLAN);
                Installation installation = start(stage, out)) {
            Demo demo = new Demo(installation, stage, switches, out);
            boolean proven = demo.play();
            if (!switches.exit()) {
                demo.stayUp();
            }
            return proven;
        }
    }

    private static Installation start(DemoPage stage, PrintStream out) {
        out.println("Watch the demo at " + stage.address());
        out.println("Starting Redis and Payara Micro; this takes half a minute ...");
        Installation installation = Installation.start("demo");
        stage.open(installation);
        return installation;
    }

    /** Whether the plain method booked twice and the idempotent one did not. */
    private boolean play() throws InterruptedException {
        out.println("The sample application runs at " + installation.server().address());
        out.println("A payment provider delivers 200 notifications, each five times, and retries after every failure:");
        Tally unguarded = play(SampleClient.Method.UNGUARDED, () -> {});
        Tally guarded = play(SampleClient.Method.GUARDED, switches.killRedis() ? this::killRedis : () -> {});
        installation.desk().endTrouble();
        boolean proven = unguarded.doubleBooked() > 0 && guarded.isEachBookedOnce();
        // All of them are shown, also after one that is not proven.
        boolean orders = ordersAreProven();
        boolean transfers = transfersAreProven();
        return proven && orders && transfers;
    }

    private boolean ordersAreProven() throws InterruptedException {
        out.println("A user submits one order form 100 times at once, with the same token:");
        Tally unguarded = orders(SampleClient.Method.UNGUARDED);
        Tally guarded = orders(SampleClient.Method.GUARDED);
        return unguarded.doubleBooked() > 0 && guarded.isEachBookedOnce();
    }

    private Tally orders(SampleClient.Method method) throws InterruptedException {
        new Clients(installation.desk(), method, ORDERS).clickTooOften();
        Tally tally = Tally.settled(installation.desk(), method, ORDERS);
        out.println(tally.line(method.book(), "tokens", "submits"));
        return tally;
    }

    private boolean transfersAreProven() throws InterruptedException {
        out.println("A client sends 100 transfers, each three times with the same Idempotency-Key:");
        Tally unguarded = transfers(SampleClient.Method.UNGUARDED);
        Tally guarded = transfers(SampleClient.Method.GUARDED);
        return unguarded.doubleBooked() > 0 && guarded.isEachBookedOnce();
    }

    private Tally transfers(SampleClient.Method method) throws InterruptedException {
        new Clients(installation.desk(), method, TRANSFERS).retryWithoutResponses();
        Tally tally = Tally.settled(installation.desk(), method, TRANSFERS);
        out.println(tally.line(method.book(), "keys", "requests"));
        return tally;
    }

    private Tally play(SampleClient.Method method, Runnable halfway) throws InterruptedException {
        SampleClient desk = installation.desk();
        desk.makeTrouble(FAILING_PERCENT, LATE_PERCENT, LATENESS);
        PaymentChannel channel = new PaymentChannel(desk, method, PLAN);
        stage.show(method, channel.progress());
        channel.play(out::println, halfway);
        Tally tally = Tally.settled(desk, method, PLAN);
        out.println(tally.line(method.book()));
        return tally;
    }

    private void killRedis() {
        installation.redis().kill();
        out.println("  Killed Redis. Calls now use only the database.");
    }

    private void stayUp() throws InterruptedException {
        stage.invite();
        out.println("Open " + stage.address() + " to see the results and try it yourself. Ctrl-C stops the demo.");
        installation.awaitEnd();
    }

    /** Whoever ends Maven alone, and not this program too, would leave a server behind. */
    private static void endWithParent() {
        ProcessHandle.current().parent().ifPresent(parent -> {
            Thread watch = new Thread(() -> endAfter(parent), "watch over the parent");
            watch.setDaemon(true);
            watch.start();
        });
    }

    private static void endAfter(ProcessHandle parent) {
        parent.onExit().join();
        System.exit(1);
    }
}
