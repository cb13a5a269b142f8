// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.redis;

import java.io.IOException;
import java.time.Duration;

import io.idempotent.testing.ContractRun;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/** The contract catches the mistakes that it is there for: each of these scripts is wrong on purpose. */
class BrokenScriptsTest {
    private static final RedisProcess REDIS = RedisProcess.started();
    private static final RedisBackend CLIENT = RedisBackend.built(Samples.settings(REDIS.address()));
    private static final LossyClient LOSSY = LossyClient.thatSendsAgain(REDIS);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Scripts GOOD = Scripts.load(RedisStoreContract.PREFIX);

    @AfterAll
    static void stop() throws IOException {
        CLIENT.close();
        LOSSY.close();
        REDIS.close();
    }

    private static final class Contract extends RedisStoreContract {
        Contract(RedissonClient client, Scripts scripts) {
            super(REDIS, new RedisStore(client, scripts, PATIENCE, (node, name) -> null)); // by scripts alone
        }
    }

    /** A script without one condition; fails if the condition is not there to be taken away. */
    private static Scripts without(String script, String condition, String instead) {
        assertThat(Scripts.read(script)).contains(condition);
        return new Scripts(
                RedisStoreContract.PREFIX,
                name -> name.equals(script) ? Scripts.read(name).replace(condition, instead) : Scripts.read(name));
    }

    @Test
    void goodScripts_passTheTestsThatTheBrokenOnesFail() throws Throwable {
        Contract contract = new Contract(CLIENT.client(), GOOD);
        for (String test : new String[] {
            "held_isAcquiredAgainByTheSameOwner",
            "complete_byAStranger_changesNothing",
            "release_byAStranger_changesNothing",
            "freed_twiceBySameOwner_leavesTheNextOwnerAlone",
            "complete_twiceBySameOwner_isAppliedAndKeepsTheFirst",
            "amended_isSucceededWithTheOtherOutcome",
            "formerOwner_canDoNothing"
        }) {
            ContractRun.run(contract, test);
        }
        ContractRun.run(new Contract(LOSSY.client(), GOOD), "absent_isAcquired");
    }

    @Test
    void acquireThatWritesOverOthers_isCaught() {
        Scripts broken = without("acquire", "if not present then", "if true then");

        ContractRun.assertCaught(new Contract(CLIENT.client(), broken), "held_isInProgressForOthers");
    }

    @Test
    void acquireThatMeetsItself_isCaughtByALostReplyAlone() {
        Scripts broken = without("acquire", "return {present", "return {'x' .. present");

        ContractRun.assertCaught(new Contract(LOSSY.client(), broken), "absent_isAcquired");
    }

    @Test
    void completeThatAsksForNoOwner_isCaught() {
        Scripts broken = without("complete", "if not present or present == ARGV[1] then", "if true then");
        Contract contract = new Contract(CLIENT.client(), broken);

        ContractRun.assertCaught(contract, "complete_byAStranger_changesNothing");
        ContractRun.assertCaught(contract, "complete_twiceBySameOwner_isAppliedAndKeepsTheFirst");
        ContractRun.assertCaught(contract, "formerOwner_canDoNothing");
    }

    @Test
    void amendThatAsksForNoOwner_isCaught() {
        Scripts broken = without("amend", "string.sub(present, 1, 22) ~= string.sub(ARGV[2], 1, 22)", "false");

        ContractRun.assertCaught(new Contract(CLIENT.client(), broken), "amended_isSucceededWithTheOtherOutcome");
    }

    @Test
    void releaseThatAsksForNoOwner_isCaught() {
        Scripts broken = without("release", "if present == ARGV[1] then", "if true then");
        Contract contract = new Contract(CLIENT.client(), broken);

        ContractRun.assertCaught(contract, "release_byAStranger_changesNothing");
        ContractRun.assertCaught(contract, "freed_twiceBySameOwner_leavesTheNextOwnerAlone");
    }

    @Test
    void renewThatAsksForNoOwner_isCaught() {
        Scripts broken = without("renew", "elseif present ~= ARGV[2 * i - 1] then", "elseif false then");

        ContractRun.assertCaught(new Contract(CLIENT.client(), broken), "formerOwner_canDoNothing");
    }
}
