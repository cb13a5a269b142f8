// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJBException;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;

import io.idempotent.Idempotent;

/** Each node counts the interval from its own start. A run copies its record. */
@Singleton
@Startup
@DependsOn("MigratingSingleton")
public class IntervalTimer {

    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @Resource
    TimerService timers;

    @PostConstruct
    void start() {
        timers.createIntervalTimer(0, 2000, new TimerConfig(null, false));
    }

    @Timeout
    @Idempotent(name = "collect", period = "PT2S")
    public void collect(Timer timer) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT INTO jobs.run SELECT ?, reserved_at, state FROM idempotency_reservation WHERE operation = 'collect'")) {
            insert.setString(1, System.getenv("NODE"));
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new EJBException(failure);
        }
    }
}
