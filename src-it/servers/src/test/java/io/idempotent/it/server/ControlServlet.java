// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Prepares a {@link KeptServer} for a test, and removes what the test has left. It runs inside that server. */
@WebServlet("/*")
public class ControlServlet extends HttpServlet {
    /** This is H2 on both servers. */
    @Resource(lookup = "java:comp/DefaultDataSource")
    private DataSource database;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_OK);
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String argument = request.getReader().readAllAsString();
        try {
            switch (request.getPathInfo()) {
                case "/set" -> setProperty(argument.split("=", 2));
                case "/unset" -> System.clearProperty(argument);
                case "/empty-database" -> emptyDefaultDatabase();
                case "/asadmin" -> runCommand(argument.split(" +", -1));
                default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
            }
        } catch (ReflectiveOperationException | SQLException failed) {
            throw new ServletException(failed);
        }
    }

    private static void setProperty(String[] nameAndValue) {
        System.setProperty(nameAndValue[0], nameAndValue[1]);
    }

    private void emptyDefaultDatabase() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP ALL OBJECTS");
        }
    }

    /** Payara Micro has no port for commands, and its classes are not on the class path of the tests. */
    private static void runCommand(String[] words) throws ReflectiveOperationException, ServletException {
        Class<?> runnerType = Class.forName("org.glassfish.embeddable.CommandRunner");
        Class<?> resultType = Class.forName("org.glassfish.embeddable.CommandResult");
        Object runner = Class.forName("org.glassfish.internal.api.Globals")
                .getMethod("get", Class.class)
                .invoke(null, runnerType);
        Object result = runnerType
                .getMethod("run", String.class, String[].class)
                .invoke(runner, words[0], Arrays.copyOfRange(words, 1, words.length));
        if (resultType.getMethod("getExitStatus").invoke(result).toString().equals("FAILURE")) {
            throw new ServletException(
                    words[0] + ": " + resultType.getMethod("getOutput").invoke(result));
        }
    }
}
