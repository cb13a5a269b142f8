-- Acquires, renews, completes and removes a record of its own, with every command that the other scripts use.
--
-- KEYS[1]  a name that no record has
--
-- Replies 1, or an error. The first command is a write, which a full Redis and a replica reject.
local steps = {
  {'SET', KEYS[1], '', 'PX', 1000},
  {'GET', KEYS[1]},
  {'PTTL', KEYS[1]},
  {'PEXPIRE', KEYS[1], 1000},
  {'SET', KEYS[1], '', 'PX', 1},
  {'DEL', KEYS[1]}
}
for _, step in ipairs(steps) do
  local reply = redis.pcall(unpack(step))
  if type(reply) == 'table' and reply.err then
    -- Not every version of Redis names the command that it has denied.
    if string.find(reply.err, 'permission') or string.find(reply.err, 'can.t run') then
      return redis.error_reply('ERR the Redis user may not run ' .. step[1] .. '; grant the ACL of docs/operations/redis.md#redis-acl')
    end
    return reply
  end
end
return 1
