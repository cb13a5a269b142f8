// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;

import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;

import io.idempotent.Idempotent;

import static shop.Shop.ran;

/** Fires jobs that follow their schedule, as an EJB container does. */
@Path("jobs/{job}")
@ApplicationScoped
public class Jobs {
    /** A record names its next tick by the wall clock. This tick is so far ahead that the record does not age. */
    private static final Instant NEXT_TICK = Instant.parse("2126-01-01T00:00:00Z");

    @Inject
    Work work;

    /** With {@code soon}, the timer reports that it fires again after 200 milliseconds. */
    @POST
    @Produces("text/plain;charset=UTF-8")
    public String fire(
            @PathParam("job") String job,
            @QueryParam("hour") @DefaultValue("0") int hour,
            @QueryParam("soon") boolean soon) {
        Duration untilNext = soon ? Duration.ofMillis(200) : Duration.between(Instant.now(), NEXT_TICK);
        return Shop.describe(() -> {
            switch (job) {
                case "calendar" -> work.calendar(timer(true, hour, untilNext));
                case "interval" -> work.interval(timer(false, hour, Duration.ofDays(1)));
                case "counting" -> {
                    return work.counting(timer(true, hour, untilNext));
                }
                default -> throw new IllegalArgumentException(job);
            }
            return "nothing";
        });
    }

    private static Timer timer(boolean isCalendar, int hour, Duration untilNext) {
        return (Timer) Proxy.newProxyInstance(
                Timer.class.getClassLoader(),
                new Class<?>[] {Timer.class},
                (timer, method, arguments) -> switch (method.getName()) {
                    case "isCalendarTimer" -> isCalendar;
                    case "isPersistent" -> false;
                    case "getTimeRemaining" -> untilNext.toMillis();
                    case "getNextTimeout" -> Date.from(Instant.now().plus(untilNext));
                    case "getSchedule" ->
                        new ScheduleExpression().month(1).dayOfMonth(1).hour(hour);
                    case "hashCode" -> hour;
                    case "equals" -> timer == arguments[0];
                    default -> null;
                });
    }

    @ApplicationScoped
    public static class Work {
        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "calendar-job", period = "schedule")
        public void calendar(Timer timer) {
            ran("calendar");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "interval-job", period = "schedule")
        public void interval(Timer timer) {
            ran("interval");
        }

        @Transactional(rollbackOn = Exception.class)
        @Idempotent(name = "counting-job", period = "schedule")
        public Optional<Integer> counting(Timer timer) {
            return ran(Optional.of(17));
        }
    }
}
