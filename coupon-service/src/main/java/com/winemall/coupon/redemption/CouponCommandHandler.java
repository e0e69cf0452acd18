package com.winemall.coupon.redemption;

import com.winemall.contracts.coupon.CouponCommand;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.coupon.code.CodeAttemptLimiter;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Handles a batch of the saga's commands in one transaction.
@Component
@Transactional
public class CouponCommandHandler {

    private static final Logger log = LoggerFactory.getLogger(CouponCommandHandler.class);

    private final RedemptionRepository redemptions;
    private final CodeAttemptLimiter attempts;
    private final Clock clock;

    CouponCommandHandler(
            RedemptionRepository redemptions, CodeAttemptLimiter attempts, Clock clock) {
        this.redemptions = redemptions;
        this.attempts = attempts;
        this.clock = clock;
    }

    /// @return a reply for each command, in their order
    public List<CouponReply> handle(List<? extends CouponCommand> commands) {
        var now = clock.instant();
        var batch = batchOf(commands, now);
        List<CouponReply> replies = new ArrayList<>(commands.size());
        for (var command : commands) {
            var reply = batch.handle(command);
            replies.add(reply);
            log.atInfo()
                    .addKeyValue("orderId", command.orderId())
                    .addKeyValue("command", command.getClass().getSimpleName())
                    .addKeyValue("reply", reply.getClass().getSimpleName())
                    .log("coupon command handled");
        }
        redemptions.store(batch.changed(), now);
        attempts.recordFailures(batch.failedAttempts());
        return replies;
    }

    /// Returns the reply that [#handle] would give, and stores neither it nor a failed attempt.
    public CouponReply dryRun(CouponCommand command) {
        return batchOf(List.of(command), clock.instant()).handle(command);
    }

    private RedemptionBatch batchOf(List<? extends CouponCommand> commands, Instant now) {
        var batch = redemptions.load(commands, now);
        batch.limitAttempts(attempts.remainingAttempts(batch.customersWithUnownedCodes(commands)));
        return batch;
    }
}
