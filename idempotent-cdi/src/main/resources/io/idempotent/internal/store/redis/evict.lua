-- Removes a success that the database contradicts, or that an operator has erased.
--
-- KEYS[1]  the record
-- ARGV[1]  any record in progress: 34 bytes, whose owner the reply names
--
-- Replies {owner}  the key holds no SUCCEEDED record now, whoever wrote it; every other record stays
--
-- Only for records that the database holds, too. Safe to run twice, or late: that costs a cache miss. One write at most.
local present = redis.call('GET', KEYS[1])
if present and string.sub(present, 1, 2) == '\2\2' then
  redis.call('DEL', KEYS[1])
end
return {string.sub(ARGV[1], 19)}
