kind: break
engine: remote
role: keep-alive
class: MyPolicy
difficulty: easy
title:
  zh: 连点两下
  en: A double click
task:
  zh: |
    这个策略取最近两个调用间隔中较长的一个，保活它的两倍时间；不足两个间隔时，保活 60 秒。客户端每 40 秒调用一次函数（合成序列）。请增加调用，让某次调用距上一次不到 60 秒，却是冷启动。
  en: |
    This policy looks at the last two gaps between invocations, and doubles the longer one to get its keep-alive. Until it has seen two gaps, the keep-alive is 60 s. The client invokes the function every 40 s. Add invocations of your own, so that a later invocation is cold although its gap is at most 60 s.
preset: faas-steady
tools: [ask]
property: faas-burst-warm
steps: 4000000
hints:
  - zh: |
      调用变多，间隔就变短。要让策略忘掉 40 秒的间隔，需要几个短间隔？
    en: |
      More invocations make the gaps shorter. How many short gaps make the policy forget the gap of 40 s?
explanation:
  zh: |
    你添加的调用造成了连续两个短间隔，挤掉了全部历史，保活时间于是比下一个间隔还短。流量增加，反而造成了冷启动。

    **修复方法：** 给保活时间设一个下限，预测只用来增加窗口。
  en: |
    Your invocations created two short gaps in a row, which replaced the whole history. The keep-alive then became shorter than the next gap. More traffic caused a cold start.

    **Fix:** give the keep-alive a minimum, and use predictions only to add windows.
shortest:
  - 24 ask.0 invoke
  - 26 ask.0 invoke
