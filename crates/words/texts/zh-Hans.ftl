### Highwater in Simplified Chinese. The texts and their ids are those of en.ftl.
### Terms: docs/reference/glossary.md. One space between a Chinese character and a Latin word or a number.

## Page: frame of the page

page-app-name = Highwater
page-tagline = 看看 broker 故障时，Kafka 集群会怎样。
page-skip-to-cluster = 跳到集群
page-presets = 示例
page-preset-menu = 选择示例
page-language = 语言
page-no-texts = { $language } 未能加载。请检查网络连接，然后重新选择。
page-appearance = 外观
page-theme-auto = 跟随系统
page-theme-light = 浅色
page-theme-dark = 深色
page-share = 分享
page-share-help = 复制链接：打开后是当前脚本的当前时刻
page-link-copied = 链接已复制，打开后会停在 { $time }。
page-link-local = 这个地址在你的电脑上，别人打不开。
page-link-by-hand = 请复制此链接：
page-help = 帮助
page-docs = 文档
page-fidelity = 与真实的 Kafka 4.3.0 有多接近
page-close = 关闭
page-undo = 撤销
page-tab-script = 脚本
page-tab-charts = 图表
page-tab-flow = 集群
page-tab-logs = 副本日志
page-tab-requests = 请求
page-tab-events = 事件
page-views = 视图
page-open-playground = 在 Highwater 中打开
page-figure-empty = 这张插图没有脚本。请把脚本放进元素里的 <pre>，或者紧挨在它前面的代码块。

## Page: scripts

page-edited = { $title }（已修改）
page-new-script = 新脚本
page-open-file = 打开文件
page-open-file-help = 打开这台设备上的脚本或课程
page-check-setup = 检查我的配置
page-more = 更多
page-more-actions = 关于这次运行
page-details-help = 预期、消费者组和 Kafka 的保证
page-your-files = 你的文件
page-choose-line = 点击事件后面的文件和行号，即可查看那一行附近的日志。
page-back-to-script = 返回脚本
page-back-to-files = 返回你的文件
page-back-to-answer = 返回回答
page-open-as-script = 作为脚本打开
page-apply-fix = 应用并重新检查
page-applied = 这些改动只在页面中，没有写到你的磁盘上。请复制或保存文件。
page-copy-file = 复制 { $name }
page-save-file = 保存 { $name }
page-copy = 复制
page-save = 保存
page-file-copied = 已复制 { $name }。
page-file-by-hand = 这个页面没有权限这样做。请选中文件内容后复制。
page-file-shown = 显示的文件
page-log-line = 第 { $number } 行
page-log-moment = 在图表中显示这一时刻
page-no-replay = 这些行没有同时给出任何分区的 leader 和 ISR，所以无法重放。
page-show-line = 显示这一行
page-findings = 问题
page-findings-losing = 其中会丢失
page-findings-weak = 有风险的参数
page-simulated = 模拟结果：{ $sentence }
page-replaying = 正在生成重放脚本…
page-paste-another = 在这里粘贴另一个文件
page-own-scripts = 你的脚本
page-not-stored = 浏览器无法保存你的脚本。点击“分享”可留下链接。
page-secret-masked = 密码和密钥在链接和浏览器存储中会替换为 ***。
page-file-unreadable = 无法打开文件：{ $reason }。{ $help }。
page-broker-count = { $count } 个 broker
page-list-separator = 、
page-colon = ：
page-segment = { $first } – { $last }：{ $epoch }（{ $state }）
page-find-script = 查找脚本或错误
page-no-example = 没有匹配的示例。
page-look-up = 当作错误来查询
page-look-up-help = 它的含义、消息是否已写入，以及该检查什么
page-look-up-more = 另一个错误或问题
page-synonyms = 崩溃 = 宕机、挂了、挂掉 | 中断 = 不可用 | 当选 = 选主 | 会丢 = 丢数据、数据丢失、消息丢失 | 同步副本 = ISR | 高水位 = HW
page-rename = 重命名
page-rename-script = 重命名“{ $script }”
page-script-name = 脚本名称
page-delete = 删除
page-delete-script = 删除“{ $script }”
page-script-deleted = “{ $script }”已删除。

## Page: lessons

page-lesson = 课程
page-lessons = 课程
page-lessons-begin = 从课程开始
page-lessons-help = 用十七节短课学会副本机制：先猜，再运行，然后达成目标
page-lessons-missing = 课程没有加载成功。请检查网络连接，再重新打开。
page-lesson-step = 第 { $number } 步，共 { $count } 步
page-lesson-right = 答对了。
page-lesson-wrong = 不对。正确答案是“{ $answer }”。
page-lesson-found = 目前：{ $found }
page-lesson-reached = 目标已达成。
page-lesson-over = 这是最后一步。
page-lesson-code = 脚本写法
page-lesson-hint = 提示
page-lesson-solve = 看解答
page-lesson-replaced = 你的脚本已被替换。
page-lesson-reset = 重新开始
page-lesson-reset-help = 恢复这一步的起始脚本
page-lesson-other-script = 这个问题针对的是课程原来的脚本，而你已经修改过它。
page-lesson-continue = 继续
page-lesson-next = 下一课
page-lesson-close = 离开课程
page-lesson-copied = 已复制，打开就是这节课。
page-lesson-faults = 这节课有错误
page-lesson-fault = 第 { $line } 行：{ $problem }。
page-lesson-fault-help = 解决办法：{ $help }

## Page: sharing

page-share-more = 更多分享方式
page-copy-link = 复制链接
page-copy-link-help = 打开后停在当前时刻
page-copy-html = 复制嵌入代码
page-copy-html-help = 在你的网页中显示
page-copy-mdx = 复制 MDX 嵌入代码
page-copy-mdx-help = 用于 Docusaurus 等 React 网页
page-copy-markdown = 复制 Markdown
page-copy-markdown-help = 带链接的图片，用于 README 或 issue
page-save-svg = 将图片保存为 SVG
page-save-svg-help = 任意放大都清晰
page-save-png = 将图片保存为 PNG
page-save-png-help = 用于聊天和文档
page-save-slide = 将幻灯片保存为 SVG
page-save-slide-help = 16:9，带有结论和参数
page-save-slide-png = 将幻灯片保存为 PNG
page-save-slide-png-help = 1920 × 1080 像素
page-save-animation = 将动画保存为 SVG
page-save-animation-help = 消息流动的动画，可在 README 中播放
page-frame-title = Kafka 副本机制：{ $script }
page-embed-copied = 嵌入代码已复制，打开后会停在 { $time }。
page-markdown-copied = Markdown 已复制。请把已保存的图片 { $file } 放在你的文件旁边，或拖入 issue。
page-picture-saved = 图片已保存：{ $file }
page-picture-failed = 浏览器无法绘制此图片。请改为保存 SVG。
page-nothing-to-draw = 还没有图片。请先运行没有错误的脚本。
page-embed-by-hand = 请复制此嵌入代码：
page-markdown-by-hand = 请复制此 Markdown，并把已保存的图片放在你的文件旁边：
page-picture-by-hand = 右键点击或长按图片即可保存。

## Page: editor

page-script-label = 脚本文本
page-no-problems = 脚本无误
page-problem-count = { $count } 个问题
page-problem-at = 第 { $line } 行第 { $column } 列
page-no-run = 此脚本有错误，无法运行。
page-no-run-here = 请在 Highwater 中打开并修改。
page-severity-error = 错误
page-severity-warning = 警告
page-line-count = { $count } 行
page-link-length = 链接 { $count } 个字符
page-line-added = 已加入脚本：{ $line }
page-reset-to-preset = 还原示例

## Page: links

page-link-bad = 无法打开此链接：{ $reason }
page-link-bad-help = 现在显示的是一个示例。请重新索取链接，或选择其他示例。

## Page: empty script

page-empty-title = 还没有可运行的内容
page-empty-text = 选择一个示例，或从下面几行开始：
page-empty-use = 使用这几行

## Page: run and verdict

page-running = 运行中：{ $now } / { $end }
page-stale = 脚本有错误，这里显示的仍是上一次成功运行的结果。
page-verdict = 结论
page-whole-run = 整次运行
page-crash-leader = 让 leader 崩溃
page-why-ask = 为什么？
page-why-late = 为什么消息确认这么慢？
page-stopped = 已停在 { $now }（共 { $end }），结果只到此为止。
page-run-again = 运行到结尾
page-cut-short = 在 { $now } 停止：已达到 { $events } 个事件的上限。请缩短运行时间，或降低生产者的速率。
page-too-large = 在 { $now } 停止：已占用 { $size } MB 内存。请缩短运行时间、降低生产者的速率，或减少分区。
page-acknowledged = 已确认
page-lost = 丢失
page-at-risk = 有风险
page-part-data = 数据
page-part-writes = 写入
page-part-reads = 读取
page-part-untested = 未测试
page-run-on = 继续运行
page-repair-and-run-on = 恢复并继续运行
page-repair-can-lose = 一次全部恢复可能丢失有风险的消息。
page-refused = 被拒绝
page-in-doubt = 结果未知
page-duplicated = 重复
page-pending = 等待响应
page-in-doubt-help = 生产者超时后放弃，但消息仍可能已写入日志。
page-expect-held = 通过
page-expect-not-held = 未通过
page-promises = Kafka 的保证
page-promises-kept = { $count } 项保证成立
page-promises-broken = { $count } 项保证被违反
page-promise-kept = 成立
page-promise-broken = 被违反
page-promise-not-given = 此时不保证
page-expect-summary = { $all } 项断言中 { $held } 项通过
page-expect-failed = { $all } 项断言中 { $failed } 项未通过
page-details = 详情
page-lost-values = { $producer } 丢失的消息：编号 { $values }
page-at-risk-values = { $producer } 有丢失风险的消息：编号 { $values }

## Page: settings

page-settings = 参数
page-settings-more = 更多参数
page-settings-broken = 脚本有错误，修正后才能在这里更改。
page-settings-topic = 主题
page-settings-producer = 生产者
page-set-brokers = broker 数
page-set-racks = 机架（可用区）
page-set-controllers = 控制器
page-set-consumers = 消费者
page-set-length = 运行时长
page-set-link = 较慢的链路
page-set-link-remove = 去掉延迟
page-set-replication = 副本数
page-set-partitions = 分区数
page-set-min-insync = 至少需要的同步副本数
page-set-acks = 生产者等待谁确认
page-set-acks-all = all：所有同步副本
page-set-acks-leader = 1：leader
page-set-acks-none = 0：不等待
page-set-records = 每秒消息数
page-set-session = broker 无心跳多久算离线
page-set-lag = follower 最多落后多久
page-set-request = 请求多久后超时
page-set-default = 默认
page-set-less = { $setting }：减 1
page-set-more = { $setting }：加 1
page-set-later = 第 { $line } 行稍后会更改它
page-set-count = 请输入 { $least } 到 { $most } 的整数。
page-set-replicas = 请输入 1 到 { $most } 的整数：每个副本需要单独的 broker。
page-set-rate = 请输入每秒的消息数，例如 50 或 0.5，最多 100000。
page-set-seconds = 请输入秒数，例如 5 或 0.5。
page-set-millis = 请输入毫秒数，例如 200；输入 0 则恢复正常延迟。
page-set-differs = 各个 broker 的值不同，请在脚本中更改。
page-set-missing = Kafka { $version } 没有这个参数。
page-set-error = 未更改。第 { $line } 行会因此出错：{ $error }。
page-set-jump = 查看第 { $line } 行
page-line-changed = 脚本已修改：{ $line }
page-line-removed = 已从脚本删除：{ $line }

## Page: cluster

page-release = Kafka 版本
page-cluster-at = { $time } 时的日志
page-stage-help = 竖线左侧的消息已提交
page-partition = 分区
page-all-partitions = 所有分区
page-find-partition = 查找分区
page-partitions-shown = 第 { $first } 到 { $last } 个，共 { $all } 个
page-partitions-before = 前一页分区
page-partitions-after = 后一页分区
page-partitions-none = 没有匹配的分区。
page-broker = broker { $id }
page-controller = 控制器
page-high-watermark = 高水位
page-log-end = LEO
page-role-none = 无副本
page-state-stale-leader = 仍以 leader 身份运行，epoch { $epoch }
page-epoch = epoch { $epoch }
page-will-be-cut = { $count } 条消息与 leader 的日志不一致，将被截断
page-not-replicated = { $count } 条在高水位之上
page-behind = 落后 leader { $count } 条
page-behind-and-coming = 落后 leader { $count } 条，其中 { $coming } 条在途中
page-since = 自 { $time } 起
page-slow-writes = 磁盘慢：每次写入 { $length }
page-slow-requests = 处理慢：每个请求 { $length }
page-zoom-whole = 整个日志
page-zoom-tail = 末尾
page-zoom-label = 显示日志的范围
page-log-of = { $broker } 的日志：LEO { $end }，高水位 { $high-watermark }
page-no-leader = 无 leader
page-leader = leader
page-epochs = leader · partition epoch
page-isr = ISR
page-isr-long = 同步副本（ISR）
page-elr-long = 可当选副本（ELR）
page-last-known-leader = 最后已知的 leader
page-replicas = 副本
page-controller-card = 控制器
page-voter-active = 活动
page-voter-follows = follower
page-voter-wants-election = candidate
page-clients-card = 生产者与消费者
page-until = 截至 { $time }
page-network-card = 在途请求
page-network-quiet = 此刻没有
page-network-held = 因链路切断而滞留
page-network-more = 另有 { $count } 个
page-leaders-per-broker = { $count } 个 leader
page-producer-name = 生产者
page-produced = 已生产
page-position = 位置
page-recovering = unclean 选举后恢复中

## Page: faults

page-broker-actions = { $time } 时对 broker { $id } 做什么？
page-do-crash = 崩溃：{ $node }
page-do-crash-help = kill -9：页缓存仍在
page-do-crash-controller-help = 重新启动前不会选举 leader
page-do-power-loss = 断电：{ $node }
page-do-power-loss-help = 未刷盘的消息可能丢失
page-do-rack-power-loss-help = 其中的 broker 和控制器全部断电，如同可用区故障
page-do-rack-cut-help = 机架内部的链路不受影响
page-do-stop = 停止：{ $node }
page-do-stop-help = 优雅关闭
page-do-start = 启动：{ $node }
page-do-start-help = 保留现有数据
page-do-pause = 暂停：{ $node }
page-do-pause-help = 相当于一次很长的 GC
page-do-resume = 恢复：{ $node }
page-do-resume-help = 结束暂停
page-do-cut = 切断链路：{ $link }
page-do-cut-help = 请求与响应滞留，连接不断开
page-do-slow = 链路变慢：{ $link }
page-do-slow-help = 每个请求或响应要 1 s
page-do-slow-disk = 磁盘变慢：{ $node }
page-do-slow-disk-help = 每次写入要 200 ms
page-do-heal-disk = 恢复磁盘：{ $node }
page-do-heal-disk-help = 恢复平时的速度
page-do-slow-broker = 变慢：{ $node }
page-do-slow-broker-help = 处理时间是平时的 10 倍
page-do-heal-broker = 恢复：{ $node }
page-do-heal-broker-help = 恢复平时的速度
page-do-heal = 恢复链路：{ $link }
page-do-heal-help = 恢复到最初状态
page-do-heal-all = 恢复所有链路
page-do-heal-all-help = 恢复到最初状态
page-do-roll = 逐个重启：{ $nodes }
page-do-roll-help = 滚动重启：上一个恢复同步后，再重启下一个
page-do-wipe = 清空磁盘：{ $node }
page-do-wipe-help = 重新启动时没有数据
page-do-fail-dir = 日志目录 { $dir } 故障：{ $node }
page-do-fail-dir-help = 其中的数据全部丢失
page-do-fill = 写满 { $node } 的磁盘
page-do-fill-help = 写入失败，但数据还在
page-do-free = 为 { $node } 的磁盘腾出空间
page-do-free-help = 下次启动后才会使用
page-do-replace-dir = 更换日志目录 { $dir }：{ $node }
page-do-replace-dir-help = 空盘，下次启动起使用
page-brokers = broker { $ids }
page-fault-for = { $fault }，持续 { $length }
page-add-fault = 添加故障
page-add-fault-at = 在 { $time } 添加故障
page-fault-broker = broker
page-fault-disk = 磁盘
page-fault-rack = 机架
page-fault-link = 链路
page-fault-controller = 控制器
page-fault-from = 链路的一端
page-fault-to = 链路的另一端
page-faults = 故障
page-faults-keys = 左右键移动故障，上下键切换故障，Enter 打开菜单，Delete 删除。
page-faults-none = 点击时间轴上的任意位置，在那一刻添加故障
page-faults-together = 从 { $time } 起的 { $count } 个故障
page-fault-when = { $time }
page-fault-at = { $fault }（{ $time }）
page-fault-end = 结束时刻：{ $fault }
page-fault-instead = 替换当前故障
page-fault-ends = { $length } 后结束
page-fault-ends-help = 拖动末端可以延长
page-fault-endless = 不自动结束
page-fault-jump = 在脚本中显示
page-fault-remove = 删除

## Page: transport

page-transport = 播放控制
page-play = 播放
page-pause = 暂停
page-previous-event = 上一个事件
page-next-event = 下一个事件
page-speed = 速度
page-flow = 集群
page-node-at = { $name }，{ $time }
page-add-member = 为消费者组添加成员
page-do-crash-client-help = kill -9：不会通知任何一方
page-do-restart-client-help = 一秒后启动新进程
page-do-stop-member-help = 正常关闭并离开消费者组
page-fault-client = 客户端
page-field-default = 默认：{ $value }
page-field-off = 因 { $setting } 而关闭
page-field-automatic = 自动
page-field-none = 无
page-field-unlimited = 不限
page-field-cluster = 整个集群
page-field-topic = 主题 { $name }
page-field-link = 链路（全程）
page-group-name = 消费者组
page-group-skipped = 跳过
page-group-repeated = 重复
page-group-stalled = 停滞
page-typing = 正在输入…
page-reference = 语法参考
page-reference-search = 搜索语法
page-reference-statements = 一行的开头
page-reference-after = `{ $words }` 之后
page-reference-empty = 没有找到。请少写几个词。
page-resize-script = 脚本的宽度
page-resize-cluster = 集群图的高度
page-time-slider = 时间
page-time-of = { $time } / { $end }

## Page: charts

page-charts = 图表
page-charts-only = 只显示图表
page-zoom-in = 放大。也可以在图表上拖出一段时间。
page-zoom-out = 缩小
page-zoom-run = 全程
page-charts-keys = 图表：← 和 → 移动时间，↑ 和 ↓ 选择副本，+ 和 - 缩放
page-charts-table = 以表格显示图表
page-charts-table-of = { $partition } 的变化，以及变化后的状态
page-charts-when = 时刻
page-charts-what = 变化
page-charts-more = 另有 { $count } 行未显示，完整内容见事件列表。
page-state-said = { $time }：{ $leader }，ISR { $isr }，高水位 { $high-watermark }。
page-state-said-of = { $broker }：{ $state }。

## Page: events list

page-events = 事件
page-events-count = 显示 { $shown } 条，共 { $all } 条
page-filter = 显示
page-filter-key = 关键事件
page-filter-faults = 故障与操作
page-filter-isr = ISR 与 leader
page-filter-logs = 日志
page-filter-clients = 生产者与消费者
page-filter-all = 全部
page-search-events = 查找事件
page-events-none = 没有匹配的事件。
page-events-earlier = 更早 { $count } 条
page-events-later = 更晚 { $count } 条
page-zookeeper-sessions = 会话
page-zookeeper-silent = { $length } 没有心跳，上限 { $timeout }
page-zookeeper-stale = { $node } 仍以控制器身份运行，epoch { $epoch }
page-zookeeper-disconnected = 连接已断开
page-messages = 此刻前后的请求与响应
page-messages-window = 时间窗口
page-messages-routine = 也显示心跳和空的 fetch
page-messages-many = 请求与响应共 { $count } 个，无法绘制。请选择更短的时间窗口。
page-metrics = 此刻的 Kafka 指标
page-metrics-help = Kafka 通过 JMX 报告的值
page-metrics-none = 这次运行没有改变任何 Kafka 指标。
page-metrics-node = 位置
page-metrics-value = 值
page-metrics-since = 起于
page-metrics-next = 下一次变化
page-metrics-at = { $time } 变为 { $value }
page-metrics-marks = 累计次数
page-metrics-start = 开始
page-advice = 怎样才能避免
page-advice-ask = 怎样才能避免？
page-advice-more = 全部解决办法
page-advice-help = 用同样的故障重新运行，每次只改一项设置
page-advice-trying = 已运行 { $count } 次
page-advice-done = 用同样的故障运行了 { $count } 次
page-advice-useless = { $count } 项改动无效
page-advice-try = 试一试
page-advice-try-help = 在脚本中做此改动并运行
page-advice-none = 没有任何单项设置能避免。
page-groups-account = 消费者组
page-losses = 会丢数据吗？
page-losses-help = 在此集群上尝试各种故障，直到有一种会丢数据
page-losses-intro = 选择最多出现多少次故障。查找时会改变故障发生的时间和所在的 broker，也可能让生产者突然发送大量消息。
page-losses-crash = 崩溃
page-losses-power-loss = 断电
page-losses-restart = 重启
page-losses-pause = 暂停
page-losses-cut = 链路中断
page-losses-slow = 链路变慢
page-losses-rack = 机架故障
page-losses-alone = 不包括脚本本身的故障
page-losses-search = 查找
page-losses-tried = 已尝试 { $tried } / { $all } 种故障时序
page-losses-stopped = 尝试 { $tried } 种故障时序后停止，其中没有发现问题。
page-losses-when = 只要发生以下情况：
page-losses-open = 作为脚本打开
page-losses-prevent = 查找能避免它的参数
page-losses-opened = 这是找到的脚本。撤销可回到之前的脚本。
page-decided = 从何时起已成定局？
page-decided-help = 换成其他故障时，结果相同的概率
page-decided-open = 运行结束时有 leader 离线，还不知道丢失了什么。
page-cure = 避免此问题：{ $change }
page-why = 为什么
page-why-nothing = 此分区没有出现问题。
page-why-before = 上一件事
page-why-after = 下一件事
page-why-story = 事情的经过
page-because = 原因

## Page: records

page-tab-records = 消息
page-records = 消息的去向
page-records-none = 这次运行中没有生产者发送消息。
page-fate-filter = 显示哪些消息
page-fate-notable = 有问题
page-fate-notable-help = 有以下任何一种问题的消息
page-fate-lost-help = 已确认，但在不再发生故障的前提下，能成为 leader 的副本都没有它
page-fate-at-risk-help = 已确认，是否丢失取决于接下来的情况
page-fate-read-and-gone = 读过后丢失
page-fate-read-and-gone-help = 消费者读过，但结束时不在 leader 的日志中
page-fate-late = 确认过慢
page-fate-late-help = 发送 1 s 之后才得到确认
page-fate-refused-help = 生产者收到了错误响应
page-fate-present = 报错但已写入日志
page-fate-present-help = 被拒绝或超时，但已写入日志
page-fate-duplicated-help = 在 leader 的日志中不止一份
page-fate-reordered = 乱序
page-fate-reordered-help = 在日志中排在更晚发送的消息之后
page-fate-misdecided = 标记错误或缺失
page-fate-misdecided-help = 事务悬挂，或日志中的结果与生产者得知的不同
page-fate-aborted = 已中止
page-fate-aborted-help = 事务已中止。这不算丢失：它们从未被承诺
page-fate-in-committed = 所在事务已提交
page-fate-in-aborted = 所在事务已中止
page-fate-in-open = 所在事务尚未结束
page-fate-in-hanging = 不会再有标记来结束所在事务
page-fate-in-hidden = 已提交，却被中止标记隐藏
page-fate-in-exposed = 未提交，却因提交标记而可见
page-do-commit-transaction-help = 应用提交已发送的消息。此后只在脚本要求时提交。
page-do-abort-transaction-help = 消息留在日志中，read_committed 会跳过它们。
page-do-commit-transaction = 提交 { $name } 的事务
page-do-abort-transaction = 中止 { $name } 的事务
page-fate-pending-help = 到运行结束仍没有响应
page-fate-any = 全部
page-fate-any-help = 所有生产者的所有消息
page-fate-notable-none = 没有问题：得到响应的消息都在 1 s 内确认，在日志中只有一份，顺序正确。
page-fate-none = 没有这种消息。
page-fate-count = { $count } 条
page-fate-more = 还有 { $count } 行
page-fate-group = 另有 { $count } 条情况相同，分布在 { $partitions } 个分区
page-fate-offsets = 偏移量 { $offsets }
page-fate-sent = { $when } 发送
page-fate-acknowledged = { $when } 确认
page-fate-acknowledged-late = { $when } 才确认，最多等了 { $wait }
page-fate-refused = { $when } 被拒绝：{ $error }
page-fate-given-up = { $when } 超时
page-fate-unanswered = 到结束没有响应
page-fate-read = { $consumer } 于 { $when } 读取
page-fate-retried = { $when } 重试时又写入一份，{ $offsets }
page-fate-again = { $when } 又写入一份，{ $offsets }
page-fate-after-later = 在日志中排在更晚发送的消息之后
page-fate-in-log = 结束时在日志中
page-fate-possible = 仍可能恢复：某个可能当选的副本上还有，或者请求还在途中
page-fate-kept = 尚未出现在 leader 的日志中：某个可能当选的副本上还有，或者请求还在途中
page-fate-at-risk = 运行结束时有丢失风险
page-fate-never-appended = 从未写入日志
page-fate-expired = 已按保留策略删除
page-fate-gone = 已不在 leader 的日志中
page-fate-gone-elected = { $time } 起丢失：当选的 { $leader } 没有这些消息（leader epoch { $epoch }）
page-fate-gone-unclean = { $time } 起丢失：unclean 选举让 { $leader } 当选（leader epoch { $epoch }）
page-fate-gone-astray = 由已不是 leader 的 { $writer } 写入：{ $leader } 已在 { $time } 当选（leader epoch { $epoch }）
page-fate-truncated = { $node } 在 { $time } 截断了日志
page-fate-replica-deleted = { $node } 在 { $time } 删除了副本
page-fate-power-lost = { $node } 在 { $time } 断电，它还没有刷盘
page-fate-wiped = { $node } 的磁盘在 { $time } 丢失
page-fate-stranded = { $nodes } 上还有，但不在 leader 的日志中
page-fate-separator = ；
page-availability = 分区的可用性
page-availability-led = 有 leader
page-availability-progress = acks=all 可写入
page-availability-progress-help = leader 在运行，同步副本不少于 min.insync.replicas，没有消息等待超过 1 s
page-availability-writes = 生产者写入成功
page-availability-writes-help = 没有生产者超过 1 s 写入不成功
page-availability-without = 中断 { $length }：
page-availability-full = { $count } 个分区始终有 leader 和足够的同步副本，生产者的写入也没有中断。
page-availability-always = 始终
page-availability-group = { $name } 及 { $count } 个类似的分区
page-latency = 延迟（从发送到确认）
page-latency-half = P50
page-latency-of = P{ $percent }
page-latency-all = 最大
page-fate-show = 列出这些消息
page-key-records = 消息的去向

## Page: comparison

page-tab-compare = 对比

## Two runs side by side

diff-before = 之前
diff-after = 之后
diff-title = 前后对比
diff-script = 脚本
diff-lost = 丢失
diff-skipped = 跳过
diff-at-risk = 有风险
diff-duplicated = 重复写入
diff-repeated = 重复处理
diff-reordered = 乱序
diff-failed = 发送失败
diff-writes = 无法写入
diff-reads = 无法读取
diff-latency = 延迟中位数
diff-amount = { $what } { $amount }
diff-same-script = 两个脚本的内容相同。
diff-more-lines = 另有 { $count } 处
diff-safe = 同样的 { $count } 条消息现在是安全的。
diff-written = 同样的 { $count } 条消息现在是安全的：它们从 { $time } 起才写入。
diff-fates = 同样的 { $count } 条消息：{ $fates }。
diff-kept = 安全
diff-open = 未定
diff-gone = 最严重的问题消失了（{ $harm }）。
diff-less = 最严重的问题减轻了（{ $harm }）。
diff-stays = 最严重的问题还在（{ $harm }）。
diff-worse = 这个改动让情况变差了（{ $harm }）。
diff-other-clients = 之前那次运行中的某个客户端不在了或没有发送消息，所以问题变少并不说明什么（{ $harm }）。
diff-parts = 两次运行从 { $time } 开始不同。
diff-apart = 两次运行从一开始就不同。
diff-parting = 从这里起不同
diff-ghost = 之前
diff-ghost-lost = 之前：丢失 { $count } 条
diff-ghost-note = 之前的那次运行
diff-pin = 固定这次运行
diff-pin-help = 之后每次改动都会显示它带来的变化
diff-pinned = 这次运行已固定。修改脚本即可看到前后对比。
diff-unpin = 停止对比
diff-unreadable = 缺少之前的那次运行（{ $reason }）

## One setting, all its values

sweep-title = 尝试所有取值
sweep-help = 一两个参数，或故障的时长
sweep-columns = 改变
sweep-rows = 以及
sweep-nothing = 不改变其他
sweep-values = { $name } 的取值
sweep-length = “{ $fault }”的时长
sweep-start = 全部运行
sweep-running = 正在运行
sweep-progress = 已运行 { $done } / { $all } 次
sweep-open = 点击结果即可打开那次运行。
sweep-fine = 无损害
sweep-lucky = 这次没有丢失
sweep-other = 见结论
sweep-invalid = 无法运行
sweep-too-long = 这次运行太长，无法完成。
sweep-unknown = `{ $name }` 不是这个脚本中生产者、消费者、主题或 broker 的参数；请写一个参数（如 `acks`），或者 `for`、`seed`、`kafka`
sweep-no-values = 请写出 `{ $name }` 的取值，例如 `1,2,5` 或 `1s..20s:2s`
sweep-bad-value = `{ $value }` 既不是取值也不是范围；范围请写成 `1..5` 或 `1s..20s:2s`
sweep-no-fault = 脚本中没有可以指定时长的故障；请先添加一个
sweep-which-fault = 请用行号指明故障：{ $names }
sweep-twice = 请选择一项，或两个不同的项
sweep-too-many = 这需要运行 { $count } 次，上限是 { $most } 次；请减少取值
sweep-errors = 脚本有错误；请先改正
page-compare = 与 Raft 和主从复制对比
page-compare-intro = 用同样的 broker、链路、故障、生产者和随机种子，再运行几遍这个脚本：分别用其他参数的 Kafka、多数派（Raft）和主从复制。
page-compare-ask = 对比 { $partition }
page-compare-running = { $number } / { $all }：{ $scheme }
page-compare-stop = 停止
page-compare-stopped = 已停止：{ $all } 种方案中运行了 { $known } 种。
page-compare-again = 重新运行
page-compare-stale = 脚本已更改，这是更改之前的结果。
page-compare-none = 无法对比：这次运行没有创建 { $partition }。
page-compare-mistakes = 脚本有错误，修正后才能对比。
page-compare-subject = { $partition }，副本在 broker { $brokers }：{ $length } 内 { $records } 条消息，种子 { $seed }
page-compare-scheme = 方案
page-compare-as-written = 你的脚本
page-compare-stalled = 无确认（合计）
page-compare-stalled-help = 有消息在等待，却连续 1 s 以上没有确认的总时间；下面是其余时间的占比
page-compare-available = { $part } 可用
page-compare-half-help = 一半已确认的消息从发送到响应不超过此时间
page-compare-tail-help = 99% 的已确认消息不超过此时间
page-compare-messages = 请求与响应
page-compare-messages-help = 每条已确认的消息平均需要的请求与响应，不计消费者与管理员
page-compare-copies = 副本数（一次崩溃）
page-compare-copies-help = 一次崩溃后不丢失已确认的消息，需要多少个副本；下面是确认时至少有几个副本已有这条消息
page-compare-at-least = 确认时 ≥ { $number }
page-compare-no-number = 加多少副本都没用
page-compare-assumed = 假设条件
page-compare-assumed-kafka = Kafka 在 Highwater 的模拟器中运行，参数见各行。
page-compare-assumed-quorum = Raft 按论文实现：任期、投票、多数派提交。它先刷盘再响应，而刷盘不耗时间。
page-compare-assumed-backup = 主从方案有一个各方都信任的监控节点，它按副本分配顺序，把第一个在线的副本提升为主。同步复制等当前的全部成员写完，异步复制谁也不等。
page-compare-assumed-detection = 所有方案都在 broker.session.timeout.ms 之后发现故障。只对比一个分区。
page-compare-docs = 详细说明与示例
page-key-compare = 与 Raft 和主从复制对比

## Page: help dialog

page-help-title = 如何使用本页
page-help-script = 你的每次更改都会写入脚本，脚本随即以相同的随机种子从头运行。
page-help-stage = 用“添加故障”按钮，或点击时间轴上方的轨道来添加故障。拖动故障可以改变它的时间。
page-help-time = 拖动滑块可以移动时间。在图表上拖出一段时间、双指缩放或按住 Ctrl 滚动滚轮，都可以缩放。双击回到全程。
page-help-keys = 快捷键
page-shortcuts = 启用单键快捷键
page-key-play = 播放或暂停
page-key-step = 上一个或下一个事件
page-key-second = 后退或前进一秒
page-key-ends = 到开头，到结尾
page-key-marks = 在滑块上：下一个标记，上一个标记
page-key-speed = 减速，加速
page-key-window = 放大、缩小、显示全程
page-key-edit = 编辑脚本；连按两次 Esc 离开
page-key-undo = 撤销对脚本的上一次修改
page-key-zoom = 整个日志或末尾
page-key-help = 本帮助

## Page: 图例

page-legend-title = 这些标记是什么意思？
page-legend-others = 日志、请求与对比中的标记
page-legend-logs = 各 broker 的日志
page-legend-committed = 已提交
page-legend-uncommitted = 未提交
page-legend-lost = 已确认，但在这次运行中随后丢失
page-legend-cut = 与 leader 的日志不一致：将被截断
page-legend-epoch = 新的 leader epoch 开始；e1 是 epoch 1 的简写
page-legend-down = 离线 broker 的日志
page-legend-paused = 暂停的 broker 的日志
page-legend-hw = 高水位：低于它的消息都已提交
page-legend-own-hw = 该 broker 所知的高水位
page-legend-consumer = 消费者的下一个读取位置
page-legend-slider = 时间滑块
page-legend-above = 故障、恢复和其他操作，符号与图表相同
page-legend-new-leader = 更换 leader，或没有 leader
page-legend-isr-change = ISR 变化
page-legend-cursor = 当前显示的时刻
page-legend-ghost = 指针所在的时刻
page-step = 单步
page-step-help = 下一步（.）
page-step-back = 上一步（,）
page-key-message = 上一步或下一步
page-keep-going = 继续运行
page-keep-going-help = 延长运行时间并继续播放
page-speed-faults = 故障时放慢
page-speed-follow = 跟随一条消息
page-odds = 试了 { $all } 个崩溃时刻，其中 { $count } 个会丢消息。
page-finding-fix = 正在寻找对策…
page-producer-button = 生产者
page-build = 添加或移除（从运行开始生效）
page-add-producer = 为 { $topic } 添加生产者
page-add-member-of = 为消费者组 { $group } 添加成员
page-add-topic = 添加主题
page-add-partition = 为 { $topic } 添加分区
page-add-broker = 添加 broker
page-add-rack = 添加可用区（机架）
page-racks-help = 从运行开始，把 broker 重新分布到各可用区
page-remove = 移除 { $name }
page-remove-topic = 移除主题 { $topic }
page-remove-help = 从整次运行中移除，依赖它的行一并移除
page-add-replica = 在这里添加 { $partition } 的副本
page-from-start = 从运行开始就存在
page-move-replica = 把 { $partition } 从 broker { $from } 迁到 broker { $to }
page-throttled-move = { $move }，限流 { $rate }/s
page-throttle-move = 把迁移限流到 { $rate }/s
page-unthrottle = 取消限流
page-remove-replica = 移除 { $partition } 的这个副本
page-life-title = { $record } 的经历
page-life-appended = { $when } 由 { $broker } 写入，偏移量 { $offset }
page-life-copied = { $when } 由 { $broker } 复制
page-life-committed = { $when } 提交
page-life-other = 这一份已被丢弃；以上说的是另一份
page-previous-record = 日志中的上一条消息
page-next-record = 日志中的下一条消息
page-broker-menu = { $broker } 的故障和设置
page-other-formats = 其他格式…
page-zoom-loss = 放大到丢失的消息
page-help-picture = 点击图中的 broker、链路或客户端，可以让它出故障或修改设置；点击格子可以查看那条消息的经历。用“发 1 条”和“单步”可以一步步跟随一条消息。
page-list-lost = 列出丢失的消息
page-last-record = 它最后一条消息的经历
page-group-button = 消费者组
page-placed-anew = 视为一开始就有，所以其他副本的位置可能不同
page-join-now = 让一个新成员现在加入消费者组 { $group }
page-redo = 重做
page-move-to-rack = 把它放到机架 { $name }

## Explanations: names

why-broker = broker { $id }
why-brokers = broker { $ids }
why-controller = 控制器
why-controller-alone = 控制器
why-one-controller = 控制器 { $id }
why-rack = 机架 { $name }
why-racks = 机架 { $names }
why-with-rack = { $fault }（整个{ $racks } 都是如此）
why-administrator = 管理员
why-administrator-alone = 管理员
why-producer = 生产者 { $name }
why-consumer = 消费者 { $name }
why-everyone = 所有节点
# $one, $other
why-link-between = { $one } 与 { $other } 之间
# $one, $other
why-link-from-to = 从 { $one } 到 { $other }
why-nobody = 无
why-and = { $first } 和 { $last }
why-clause-and = { $first }，{ $last }
why-clause-list = ，
why-or = { $first } 或 { $last }
why-list = 、
why-semicolon = ；
why-full-stop = 。
why-source-default = 默认值
why-source-topic = 主题 { $topic }
why-source-cluster = 集群

## Explanations: what is explained

why-elected = { $leader } 取代 { $before } 成为 { $partition } 的 leader，leader epoch { $epoch }
why-elected-first = { $partition } 原本没有 leader，{ $leader } 成为 leader，leader epoch { $epoch }
why-elected-unclean = { $leader } 经 unclean 选举成为 { $partition } 的 leader，leader epoch { $epoch }
why-leader-lost = { $partition } 失去了 leader（原为 { $before }，leader epoch { $epoch }）
why-with-isr = { $change }；ISR { $before } → { $after }
why-isr-shrunk = { $members } 离开 { $partition } 的 ISR：{ $before } → { $after }
why-isr-expanded = { $members } 加入 { $partition } 的 ISR：{ $before } → { $after }
why-elr-shrunk = { $members } 离开 { $partition } 的 ELR：{ $before } → { $after }
why-reassigned = { $partition } 改为分配到其他副本：{ $before } → { $after }
why-proposal-refused = 控制器拒绝 { $leader } 为 { $partition } 提议的 ISR：{ $error }
why-proposal-answered = { $leader } 为 { $partition } 提议了 ISR，控制器的响应是 { $error }
why-fenced = { $broker } 被隔离（fenced）
why-unfenced = { $broker } 解除隔离
why-node-deleted = { $broker } 在 ZooKeeper 中的节点消失，因此控制器视它为离线
why-node-created = { $broker } 在 ZooKeeper 中重新创建了节点，因此控制器认为它已上线
why-shutting-down = 控制器开始优雅关闭 { $broker }
why-registration-refused = 控制器拒绝注册 { $broker }，共 { $count } 次（{ $error }）
why-held = { $partition } 的高水位停在 { $high-watermark } 长达 { $length }，而 { $leader } 的 LEO 已到 { $end }
why-truncated = { $replica } 将 { $partition } 的日志截断到偏移量 { $offset }，删除了 { $count } 条消息
why-power-lost = { $replica } 丢失 { $partition } 的 { $count } 条未刷盘消息
why-power-lost-to = { $replica } 丢失 { $partition } 的 { $count } 条未刷盘消息，日志退到偏移量 { $offset }
why-refused = { $producer } 放弃写入 { $partition } 的 { $count } 条消息：{ $error }
why-retried = { $producer } 重试写入 { $partition } 的 { $count } 批消息：{ $error }
why-position-reset = { $consumer } 在 { $partition } 的位置从偏移量 { $from } 移到 { $to }
why-consumer-failed = { $consumer } 停止读取 { $partition }：{ $error }
why-lost = { $producer } 写入 { $partition } 的 { $count } 条消息已确认却丢失：编号 { $records }
why-duplicated = { $producer } 的 { $count } 条消息在 { $partition } 中重复：编号 { $records }
why-late = { $producer } 写入 { $partition } 的 { $count } 条消息确认过慢，最慢的一条发送 { $wait } 后才确认：编号 { $records }
why-pending = { $producer } 写入 { $partition } 的 { $count } 条消息到运行结束仍在等待响应：编号 { $records }
why-at-risk = { $producer } 写入 { $partition } 的 { $count } 条消息已确认，但有丢失风险：编号 { $records }
why-no-controller = { $nodes } 从 { $time } 起有 { $length } 没有运行，期间无法选举 leader
why-no-majority = 少了 { $nodes }，控制器从 { $time } 起不足多数，有 { $length } 无法选举 leader
why-no-active-controller = 从 { $time } 起有 { $length } 没有控制器获得多数，期间无法选举 leader
why-stopped-itself = { $broker } 在 { $time } 自行停止
why-logs-differ = { $replicas } 上 { $partition } 的消息在偏移量 { $first } 至 { $last } 不一致
why-log-differs = { $replicas } 上 { $partition } 的消息在偏移量 { $offset } 处不一致
why-reads-stopped = { $consumer } 有 { $length } 读不到 { $partition } 中等着的消息
why-missed = { $consumer } 漏读了 { $partition } 的 { $count } 条已提交的消息
why-unavailable = { $partition } 有 { $length } 没有可用的 leader
why-isr-write-failed = { $leader } 无法把 { $partition } 的新 ISR 写入 ZooKeeper

## Explanations: what happened to nodes and links

why-crashed = { $nodes } 在 { $time } 时崩溃
why-wiped = { $nodes } 的磁盘在 { $time } 被换成空盘
why-lost-tail = { $nodes } 在 { $time } 丢失了一个日志的末尾
why-log-dir-failed = { $nodes } 的一个日志目录在 { $time } 发生故障
why-disk-filled = { $nodes } 的磁盘在 { $time } 被其他文件占满
why-lost-power = { $nodes } 在 { $time } 断电
why-stopped = { $nodes } 在 { $time } 开始关闭
why-restarted = { $nodes } 在 { $time } 时重启
why-paused = { $nodes } 从 { $time } 起暂停
why-paused-until = { $nodes } 从 { $time } 到 { $end } 暂停
why-cut = { $links } 的链路从 { $time } 起中断
why-cut-until = { $links } 的链路从 { $time } 到 { $end } 中断
why-slowed = { $links } 的链路从 { $time } 起延迟为 { $latency }
why-slowed-until = { $links } 的链路从 { $time } 到 { $end } 延迟为 { $latency }
why-slow-disk = { $nodes } 的磁盘从 { $time } 起每次写入要 { $latency }
why-slow-disk-until = { $nodes } 的磁盘从 { $time } 到 { $end } 每次写入要 { $latency }
why-slow-broker = { $nodes } 从 { $time } 起处理时间是平时的 { $factor } 倍
why-slow-broker-until = { $nodes } 从 { $time } 到 { $end } 处理时间是平时的 { $factor } 倍

## Explanations: where there is nothing to explain

why-nothing = 没有需要解释的事：leader、ISR 和消息都没有受影响

## Explanations: reasons

why-not-caught-up = { $replica } 自 { $time } 起未追上 { $leader }。leader 会把落后超过 { $limit } 的 follower 移出 ISR（replica.lag.time.max.ms）；它每 { $interval } 检查一次，在 { $noticed } 发现。
why-never-caught-up = { $replica } 在本 leader epoch 内从未追上 { $leader }。leader 会把落后超过 { $limit } 的 follower 移出 ISR（replica.lag.time.max.ms）；它每 { $interval } 检查一次，在 { $noticed } 发现。
why-only-the-end-counts = { $replica } 一直在拉取。但在 0.10.2 之前（KAFKA-4485），follower 只有从 leader 日志的最末端拉取才算追上；总是慢一次拉取的永远到不了那里。
why-too-far-behind = { $replica } 比 { $leader } 落后 { $records } 条消息，而 replica.lag.max.messages 为 { $limit }。在 0.9 之前（KIP-16），仅凭这一点 follower 就会被移出 ISR，哪怕只是片刻。leader 每 { $interval } 检查一次，在 { $noticed } 发现。
why-silent = { $replica } 没有向 { $leader } 拉取的时间超过了 replica.lag.time.max.ms（{ $limit }）；leader 每 { $interval } 检查一次，在 { $noticed } 发现。
why-slow-link = { $links } 的链路延迟为 { $latency }
why-slow-answers = { $leader } 响应一次拉取要花 { $length }（fetch.send.time）
why-session-ended = 控制器最后一次收到 { $broker } 的心跳是在 { $last-heard }。超过 { $timeout } 没有心跳的 broker 会被隔离（broker.session.timeout.ms）；控制器每 { $interval } 检查一次，在 { $noticed } 发现。
why-session-ended-at-once = 控制器最后一次收到 { $broker } 的心跳是在 { $last-heard }。超过 { $timeout } 没有心跳的 broker 会被隔离（broker.session.timeout.ms）；控制器在 { $noticed } 发现。
# $controller, $broker, $last-heard, $timeout, $interval, $noticed
why-new-session-ended = { $controller } 在 { $last-heard } 接管集群，并为 { $broker } 建立了新会话。超过 { $timeout } 没有心跳的 broker 会被隔离（broker.session.timeout.ms）；控制器每 { $interval } 检查一次，在 { $noticed } 发现。
# $controller, $broker, $last-heard, $timeout, $noticed
why-new-session-ended-at-once = { $controller } 在 { $last-heard } 接管集群，并为 { $broker } 建立了新会话。超过 { $timeout } 没有心跳的 broker 会被隔离（broker.session.timeout.ms）；控制器在 { $noticed } 发现。
why-session-expired = ZooKeeper 最后一次收到 { $broker } 的请求是在 { $last-heard }，而 zookeeper.session.timeout.ms 为 { $timeout }{ $agreed }。ZooKeeper 只在每个 tick 检查会话是否过期（tickTime 为 { $tick }），因此这次会话到 { $noticed } 才结束。
why-session-agreed = （ZooKeeper 将它限定在 2 到 20 个 tick 之间，取 { $timeout }）
why-session-closed = { $broker } 停止时关闭了与 ZooKeeper 的会话。
why-node-gone = { $broker } 在 ZooKeeper 中的节点已消失。控制器会把这样的 broker 移出所有 ISR，它也不能担任 leader。
why-fenced-leaves-isr = { $broker } 被隔离。被隔离的 broker 会被移出所有 ISR，也不能担任 leader。
why-log-dir-lost = { $broker } 的一个日志目录发生故障。对放在其中的分区，该 broker 离开 ISR，也不再担任 leader。
why-shutdown-asked = { $broker } 在 { $time } 请求优雅关闭：停止之前，控制器将它移出所有 ISR，并把它领导的分区交给其他 broker。
why-unclean-restart = { $broker } 在非正常关闭后重新注册。未刷盘的消息可能缺失，因此离开 ISR 和 ELR。
why-registered-again = { $broker } 重启后重新注册，因此被移出 ISR。
why-session-lives = { $broker } 在旧会话过期之前重启（最后一次心跳早于 { $last-heard }，{ $setting } 为 { $timeout }）。过期之前，它被视为 ID 相同的另一个 broker 而遭拒绝。
why-session-lives-unknown = { $broker } 在旧会话过期之前重启（{ $setting } 为 { $timeout }）。过期之前，它被视为 ID 相同的另一个 broker 而遭拒绝。
why-candidates = 按副本分配顺序逐个检查：{ $replicas }。
why-candidates-by-isr = 按 ISR 中的顺序逐个检查：{ $replicas }。
why-chosen = { $leader } 是第一个有资格的副本，因此当选。
why-chosen-nobody = 没有副本有资格当选。
why-longest-log = elects-most-up-to-date 让有资格的副本中日志最长的 { $leader } 当选（任何 Kafka 版本都没有这条规则）：{ $logs }。
why-log-of = { $replica } 的 LEO 为 { $end }
why-st-valid = { $replica } 在 ISR 中且可用
why-st-valid-elr = { $replica } 可用，且在 ELR 中（ISR 为空时算数）
why-st-out-of-sync = { $replica } 不在 ISR 中
why-st-gone = { $replica } 已从 ZooKeeper 消失
why-st-fenced = { $replica } 被隔离
why-st-shutting-down = { $replica } 正在关闭
why-st-restarted = { $replica } 在非正常关闭后重新启动
why-st-log-dir = { $replica } 失去了存放该副本的日志目录
why-unclean-setting = unclean.leader.election.enable 为 true，因此不在 ISR 中的 { $leader } 也可以担任 leader。它没有的已提交消息会丢失。
why-unclean-always = 0.8.2 之前，{ $leader } 即使不在 ISR 中也可以当选 leader。它没有的已提交消息会丢失。
why-unclean-administrator = 管理员请求 unclean 选举，因此不在 ISR 中的 { $leader } 也可以担任 leader。它没有的已提交消息会丢失。
why-unclean-last-known = ISR 和 ELR 都为空，而最后已知的 leader { $leader } 已恢复。无论 unclean.leader.election.enable 是什么值，它都会再次当选 leader，期间丢失的消息不会恢复。
why-waits-for = unclean.leader.election.enable 为 { $value }，因此分区等待 { $replicas }。
why-waits-for-nobody = unclean.leader.election.enable 为 { $value }，而且没有可以等待的副本。
why-waits-for-anybody = unclean.leader.election.enable 为 true，因此最先恢复的副本直接当选 leader，不管缺多少消息。
why-waits-for-first = 0.8.2 之前，最先恢复的副本即使缺少消息也会当选 leader。
why-last-member-stays = ISR 的最后一个成员即使暂时不能当选 leader 也会保留：{ $replica }。这样才知道谁的日志完整。
why-enters-elr = ISR 现在少于 min.insync.replicas（{ $minimum }），因此不能再提交任何消息，{ $replicas } 被移入有资格当选的副本（ELR）。ELR 的成员有全部已提交的消息，ISR 为空时可以当选 leader 而不丢失数据。
why-preferred-asked = 管理员请求首选 leader，即分配中的第一个：{ $leader }。
why-preferred-timer = { $leader } 是首选 leader，即分配中的第一个，且在 ISR 中；控制器每 { $interval } 交还一次领导权（leader.imbalance.check.interval.seconds）。
why-preferred-zookeeper = { $leader } 是首选 leader（副本分配中的第一个），并且在 ISR 中。控制器在当选 5 s 后把 leader 交还给首选 leader，此后每 { $interval } 一次（leader.imbalance.check.interval.seconds）。
why-caught-up = { $replica } 向 { $leader } 拉取从偏移量 { $offset } 开始的消息：它的日志已到达高水位（{ $high-watermark }）和 leader epoch { $epoch } 的起点（{ $start }）。它既没有被隔离，也没有在关闭，因此加入 ISR。
why-caught-up-to-start = { $replica } 向 { $leader } 拉取从偏移量 { $offset } 开始的消息：它的日志已到达高水位（{ $high-watermark }）和 leader epoch { $epoch } 的起点（{ $start }）。3.3 之前没有其他要求，因此它加入 ISR。
why-caught-up-to-mark = { $replica } 向 { $leader } 拉取从偏移量 { $offset } 开始的消息：它的日志已到达高水位（{ $high-watermark }）。2.0.1 之前没有其他要求，因此它加入 ISR。
why-below-epoch-start = { $replica } 的日志到 { $end } 就结束了，在 leader epoch { $epoch } 的起点（{ $start }）之前。两者之间的内容可能已提交，而 { $replica } 没有。自 2.0.1 起（KAFKA-7128），follower 必须先复制这部分。
why-fenced-joins = { $replica } 在 { $time } 被隔离，此时仍被隔离。自 3.3 起（KIP-841），被隔离的 broker 不得加入 ISR；之前没有这项检查。
why-stale-proposal = { $leader } 在 { $proposed } 提议了这个变更。控制器收到之前，{ $replica } 已在 { $restarted } 重新启动，因此提议针对的是上一个进程。自 3.5 起（KIP-903），控制器根据 broker epoch 发现这一点并拒绝。
why-joined-isr = { $replica } 在 { $time } 加入了 ISR。
why-was-out = { $replica } 在 { $time } 离开 ISR。
why-came-back = { $broker } 在 { $started } 启动，在 { $time } 解除隔离。
why-came-back-zookeeper = { $broker } 在 { $started } 启动，它在 ZooKeeper 中的节点在 { $time } 创建。
why-unfenced-again = 控制器又收到 { $broker } 的心跳，在 { $time } 解除隔离。
why-session-again = { $broker } 重新连上 ZooKeeper，它的节点在 { $time } 创建。
why-recovered = { $link } 的链路在 { $time } 恢复。
why-recovered-node = { $node } 在 { $time } 继续运行。
why-recovered-process = { $node } 在 { $time } 重新启动。
why-recovered-disk = { $node } 的磁盘在 { $time } 恢复平时的速度。
why-recovered-pace = { $node } 在 { $time } 恢复平时的速度。
why-held-by = 高水位等于 ISR 中最小的 LEO。leader 所知道的是：{ $replicas }。
why-held-member = { $replica } 的 LEO 为 { $offset }
why-unheard-of = { $replica } 已有更多，但 leader 还不知道：它只按收到的拉取请求移动高水位。
why-not-fetched-yet = { $replica } 在 ISR 中，但在 leader epoch { $epoch } 中还没有向 { $leader } 拉取过：每个成员都拉取过之前，高水位不移动。
why-outsider-holds = { $replica } 不在 ISR 中，但在 { $time } 曾追上 { $leader }，距此不到 replica.lag.time.max.ms（{ $limit }）。它随时可能加入，因此 leader 也要等待它：就 { $leader } 所知，它的 LEO 为 { $offset }。
why-fenced-member = { $replica } 早在 { $time } 已被隔离，因此只有 leader 能把它移出 ISR，而且要等它落后达到 replica.lag.time.max.ms（{ $limit }）。
why-below-min-isr = ISR 为 { $isr }，少于 min.insync.replicas（{ $minimum }）：此时高水位不移动。
why-others-waited = { $leader } 担任 leader 的其他分区，写入也在等待，因为 broker 在每个连接上一次只处理一个请求。
why-queued-behind = 对 { $partition } 的一次写入无法提交。后面的写入只能排队，因为 { $leader } 在每个连接上一次只处理一个请求。
why-moved-on-with-isr = ISR 在 { $time } 变为 { $isr }，高水位随之前进。
why-diverged = { $replica } 从偏移量 { $offset } 起向 { $leader } 拉取。在 { $leader } 的日志中，leader epoch { $epoch } 到 { $end } 就结束了，因此 { $replica } 截断了之后的消息。
why-cut-at-high-watermark = { $replica } 改为跟随 { $leader }。0.11 之前（KIP-101），follower 换了 leader 后不向它询问，直接把日志截断到自己的高水位 { $high-watermark }，因为还不知道后面的消息是否已提交。
why-cut-at-high-watermark-had = { $replica } 改为跟随 { $leader }。0.11 之前（KIP-101），follower 换了 leader 后不向它询问，直接把日志截断到自己的高水位 { $high-watermark }，因为还不知道后面的消息是否已提交。而 { $leader } 的日志一直到 { $end }，{ $replica } 必须重新复制这部分。
why-asked-epoch-end = { $replica } 成为 { $leader } 的 follower 后，向它查询自己最后一个 leader epoch 的结束偏移量，并把日志截断到响应给出的 { $offset }。从 0.11 到 1.1（KIP-101），响应只是一个偏移量，并不说明 { $leader } 是否有那个 epoch（自 2.0 起会说明，KIP-279）。
why-asked-epoch-end-both = { $replica } 成为 { $leader } 的 follower 后，向它查询自己最后一个 leader epoch 的结束偏移量。响应给出 { $leader } 实际拥有的 epoch 及其结束偏移量。{ $replica } 再查这个 epoch 在自己日志中的结束偏移量，取较小的一个，从偏移量 { $offset } 起截断（KIP-101、KIP-279）。
why-beyond-leaders-end = { $replica } 向 { $leader } 拉取从偏移量 { $offset } 开始的消息，但 { $leader } 的日志到 { $end } 就结束了。因此 { $replica } 把日志截断到那里。
why-heard-late = 控制器已在 { $time } 让 { $replica } 再次担任 leader（leader epoch { $epoch }）。但 { $replica } 很晚才逐一收到这些选举，先处理了较早的一次。
why-wrote-alone = 偏移量 { $offset } 及以后的消息由 { $replica } 作为 epoch { $epoch } 的 leader 写入；{ $leader } 接任时没有这些消息。
why-had-once = { $leader } 曾有这些消息，但在 { $time } 丢失了从偏移量 { $offset } 开始的全部消息。
why-unflushed = { $replica } 确认之前不等待刷盘（{ $setting } 为 { $value }），因此只在内存中的消息会丢失。
why-isr-too-small = ISR 少于 min.insync.replicas 时，{ $leader } 拒绝 acks=all 的写入：当时 ISR 为 { $isr }，而至少需要 { $minimum } 个。
why-isr-since = ISR 在 { $time } 变为 { $isr }。
why-no-leader = 从 { $time } 起，没有副本可以当选 leader。
why-no-leader-until = 从 { $time } 到 { $end }，没有副本可以当选 leader。
why-leader-gone = 在此期间，控制器仍让 { $leader } 担任 leader。
why-leader-gone-until = 直到 { $time }，控制器一直让 { $leader } 担任 leader。
why-session-not-over = 运行结束时，{ $broker } 的会话还没有过期。连续 { $length } 没有心跳，会话才会过期（{ $key }）。
why-not-leading = 请求发给了 { $broker }，但它不是 leader。
why-leader-moved = { $leader } 在 { $time } 当选 leader。
why-connection-lost = 与 { $broker } 的连接断开。
why-knew-only = { $client } 只知道 { $brokers }，因此没有运行中的 broker 可供查询 leader。只有设置了 metadata.recovery.strategy=rebootstrap（3.8 起），客户端才会重新连接 bootstrap broker。
why-unanswered = { $broker } 没有在 request.timeout.ms（{ $timeout }）内响应。
why-unanswered-in-time = { $broker } 没有及时响应。
why-not-committed-in-time = { $leader } 已有这批消息，在偏移量 { $offset }，但高水位没有及时到达其末尾；它以后仍可能被提交。
why-sequence-gap = { $leader } 没有生产者在此之前的批次，序号因此会出现缺口；生产者改用新的 producer epoch 重新开始。
why-delivery-timeout = 无论重试进行到哪一步，{ $producer } 在 delivery.timeout.ms（{ $timeout }）之后放弃消息。
why-expired = { $producer } 会放弃等待过久的消息。
why-send-blocked = { $producer } 缺少元数据或空闲的缓冲区，在 max.block.ms（{ $timeout }）之后放弃了这些消息。
why-no-retry = { $error } 不可重试，因此 { $producer } 放弃了。
why-no-retry-setting = { $producer } 不重试：retries 为 0。
why-high-watermark-stood = 高水位从 { $time } 起停在 { $high-watermark }。
why-cut-below-position = 消费者已读到偏移量 { $position }，但新 leader 的日志到 { $end } 就结束了：它在此之后读过的消息已不存在。
why-out-of-range = leader 没有这个偏移量。
why-out-of-range-at = leader 没有偏移量 { $offset }。
why-goes-on-at = auto.offset.reset 为 { $policy }，因此消费者从偏移量 { $offset } 继续。
why-goes-on-at-start = 消费者从日志的开头，即偏移量 { $offset } 继续；该客户端库总是如此。
why-goes-on-where-parted = 消费者从日志不一致之处，即偏移量 { $offset } 继续（KIP-320）。auto.offset.reset 为 { $policy }，只有设为 none 才会在此停止。
why-no-reset-policy = auto.offset.reset 为 none：由应用程序决定。
why-appended-by =
    { $count ->
        [one] { $leader } 作为 epoch { $epoch } 的 leader，{ $when } 把该消息写入偏移量 { $offsets }。
       *[other] { $leader } 作为 epoch { $epoch } 的 leader，{ $when } 把这些消息写入偏移量 { $offsets }。
    }
why-deposed = 另一个 broker 已在 { $time } 当选 leader，而 { $leader } 还不知道。
why-leader-starting = { $leader } 是 leader，但仍在启动：控制器重新接纳它之前，它不处理请求。
why-acknowledged-by = { $when } 以 acks={ $acks } 得到确认；当时 ISR 为 { $isr }。
why-acknowledged-by-leader = { $when } 只由 leader 确认，没有等待 ISR 的其他成员（acks={ $acks }）。当时 ISR 为 { $isr }。
why-nobody-asked = acks=0 时生产者不等任何副本：消息一发出就算已确认（{ $when }）。
why-small-isr-is-enough = acks=all 只等待 ISR，即 { $isr }，而 min.insync.replicas（{ $minimum }）不要求更多。
why-any-isr-is-enough = acks=all 只等待 ISR，即 { $isr }。0.8.2 之前，ISR 的大小没有下限。
why-not-counted = 控制器在 { $time } 已将 { $replica } 加入 ISR，但 { $leader } 还不知道。2.7 之前（KIP-497），leader 不计入只是提议过的成员，因此它的高水位没有等待 { $replica }。
why-proposal-forgotten = { $leader } 没有等待 { $replica }。它请求过控制器将 { $replica } 加入 ISR，控制器也已照办；但 { $time } 迟到的元数据属于 { $leader } 已知的 partition epoch { $epoch }，使它丢掉了这个未完成的变更。
why-at = 在 { $time }
why-from-to = 从 { $from } 到 { $to }
why-had-by = { $time } 时只有 { $replicas } 有这些消息；{ $missing } 没有。
why-had-by-all = { $time } 时所有副本都有这些消息：{ $replicas }。
why-elected-without = { $leader } 在 { $time } 当选 leader（leader epoch { $epoch }），当时 LEO 为 { $end }。
why-no-elr = 没有 ELR 时（eligible.leader.replicas.version 为 { $value }），只有 ISR 的成员可以担任 leader，无论还有谁拥有全部已提交的消息。
why-only-isr-members = 4.0 之前只有 ISR 成员可以当选 leader，即使其他副本拥有全部已提交的消息。
why-cut-at = { $replica } 在 { $time } 成为 follower，按新 leader 的日志截断了这些消息。
why-still-at = { $replica } 仍有这些消息，但除非再发生故障，否则无法带着这些消息当选 leader。
why-diverged-copy = { $replica } 仍有这些消息，但 leader 在同样的偏移量上是别的消息。如果它当选 leader，丢失的就换成那些消息。
why-not-appended-yet = 到运行结束，其中 { $count } 条还没有写入 leader 的日志。
why-never-appended = 没有任何日志写入过这些消息。acks=0 时，{ $producer } 不等响应，消息一发出就算已确认。
why-appended-twice = 同样的消息写入了多次：{ $times }。
why-appended-once-more = 偏移量 { $offset }（{ $time }）
why-not-idempotent = { $producer } 的 enable.idempotence 为 false，因此 broker 无法识别重复的消息。
why-no-idempotence = 0.11 之前，broker 无法识别 { $producer } 重复发送的批次。
why-waited = 最慢的消息用了 { $before } 才写入 leader 的日志，又过了 { $after } 才得到确认。
why-tried-again = { $producer } 重试了 { $count } 批消息：{ $error }。
why-asked = 这是管理员发起的。
why-move-asked = 管理员在 { $time } 请求将 { $partition } 移到副本 { $replicas }。
why-log-deleted = { $replica } 被重分配移除，因此在 { $time } 删除了自己的日志。
why-removed-in-elr = 被移除的副本没有任何消息，但 Kafka 仍将 { $replicas } 留在有资格当选 leader 的副本（ELR）中。
why-minimum-raised = 管理员在 { $time } 将 min.insync.replicas 提高到 { $minimum }。
why-minimum-lowered = min.insync.replicas 在 { $time } 降到了 { $minimum }，但这本身不会提交任何消息：已在等待的消息要等 leader 收到下一次写入，例如一次重试。
why-elr-cleared = 管理员设置了 min.insync.replicas。这总会清空 ELR，因为 ELR 成员可能缺少此后提交的消息。
why-old-minimum = { $leader } 提交这些消息时，用的仍是原来的最小值。
why-reassignment-complete = { $replicas } 已在 ISR 中，重新分配完成。
why-refused-because = 控制器的状态比提议更新，或某个成员不能加入（{ $error }）。
why-accepted-with-new-leader = 这不是故障：控制器接受了这个 ISR，完成了重分配，并选举了另一个 leader。
why-newer-in-zookeeper = 2.7 之前，leader 自己把 ISR 写入 ZooKeeper。那里的状态比 { $leader } 已知的更新，因此写入失败。
why-election-follows = 控制器先把 leader 移出 ISR，剩下 { $isr }。选举下一个 leader 是第二步。
why-too-few-for-acks = acks={ $acks } 要等待 { $acks } 个副本，但 ISR 是 { $isr }。
why-ahead-of-leader = { $replica } 的日志比它的 leader（{ $leader }）更长。在 0.8.2 至 2.0.0 中，除非 unclean.leader.election.enable 为 true，这样的 follower 会自行停止而不截断。
why-needs-log-dir = 缺少发生故障的日志目录，{ $broker } 无法运行。
why-disk-full = { $broker } 的磁盘已满，日志目录因此故障。数据仍在磁盘上。
why-disk-used-up = { $broker } 的日志写满了磁盘（disk.size），日志目录因此故障。数据仍在磁盘上。
why-logs-recovered = { $broker } 没有正常关闭，必须先恢复 { $size } 日志。
why-throttled = { $rate }/s 的限流拖慢了 { $broker }。
why-difference-unnoticed = 0.11（KIP-101）之前，follower 只按偏移量截断日志，因此不会发现 leader 在相同位置有不同的消息。
why-difference-unnoticed-by-epochs = follower 按 leader epoch 截断日志，而 leader epoch 没有反映出这处差异（KIP-101、KIP-279）。
why-unread = 消费者停在偏移量 { $position }，而高水位已到 { $high-watermark }。
why-position-kept = 消费者从偏移量 { $position } 继续读取，没有读到新 leader 在此之前写入的消息。
why-retention = { $time } 时，保留策略删除了偏移量 { $start } 之前的消息：{ $key } 为 { $value }。
why-behind-log-start = { $replica } 的 LEO 为 { $own-end }，而 { $leader } 的日志从偏移量 { $start } 才开始。因此 { $replica } 删除了自己的日志，从那里重新开始。
why-started-anew = { $node } 不属于消费者组，没有保留位置，因此从偏移量 { $offset } 重新开始。
why-died-with-producer = { $node } 当时仍在等待响应。缓冲区中的消息已不存在；已发出的消息可能在日志中。

## Explanations: facts: who did what

why-ev-appended = { $node } 向 { $partition } 写入 { $count } 条消息；LEO { $end }
why-ev-replicated = { $node } 复制 { $partition } 的 { $count } 条消息；LEO { $end }
why-ev-high-watermark = { $node } 将 { $partition } 的高水位设为 { $offset }
why-ev-truncated = { $node } 将 { $partition } 的日志截断到偏移量 { $offset }，删除 { $count } 条消息
why-ev-log-loaded = { $node } 加载 { $partition } 的日志，LEO 为 { $end }
why-ev-became-leader = { $node } 成为 { $partition } 的 leader，leader epoch { $epoch } 从偏移量 { $offset } 开始
why-ev-became-follower = { $node } 成为 { $partition } 的 follower，leader 是 { $leader }（leader epoch { $epoch }）
why-ev-became-orphan = { $node } 的 { $partition } 没有可跟随的 leader（leader epoch { $epoch }）
why-ev-isr-shrink = { $node } 请求将 { $replica } 移出 { $partition } 的 ISR：自 { $time } 起未追上
why-ev-isr-expand = { $node } 请求将 { $replica } 加入 { $partition } 的 ISR：已追上
why-ev-isr-forgotten = { $node } 丢掉了把 { $replica } 加入 { $partition } 的 ISR 的请求，因为 partition epoch { $epoch } 的元数据迟到了
why-ev-isr-refused = { $node } 为 { $partition } 提议的 ISR 被拒绝：{ $error }
why-ev-fetched = { $node } 由拉取请求得知 { $replica } 已有 { $partition } 在偏移量 { $offset } 之前的全部消息
why-ev-append-unconfirmed = { $node } 已把一批消息写入 { $partition } 的偏移量 { $offset }，却响应 { $error }
why-ev-fetch-failed = { $node } 无法从 { $leader } 拉取 { $partition }：{ $error }
why-ev-diverged = { $node } 发现 { $partition } 的日志不一致：在 leader 的日志中，epoch { $epoch } 到 { $end } 就结束了
why-ev-broker-registered = 控制器注册 { $node }
why-ev-registration-refused = { $node } 的注册被拒绝：{ $error }
why-ev-broker-fenced = { $node } 被隔离（fenced）
why-ev-broker-unfenced = { $node } 解除隔离
why-ev-in-controlled-shutdown = 控制器开始优雅关闭 { $node }
why-ev-session-expired = { $node } 的会话超时：最后一次续期在 { $time }
why-ev-config-changed = { $subject } 被修改
why-ev-admin-done = 管理员的请求已完成
why-ev-admin-refused = 管理员的请求被拒绝：{ $error }
why-ev-broker-running = { $node } 已启动，开始接受请求
why-ev-shutdown-started = { $node } 向控制器请求优雅关闭
why-ev-broker-stopped = { $node } 已优雅关闭
why-ev-stopped-itself = { $broker } 已自行停止
why-ev-session-created = { $node } 与 ZooKeeper 建立会话
why-ev-session-closed = { $node } 关闭会话
why-ev-session-lost = { $node } 得知其会话已过期
why-ev-node-created = { $node } 在 ZooKeeper 中的节点已创建
why-ev-node-deleted = { $node } 的会话已结束，它在 ZooKeeper 中的节点随之删除
why-ev-controller-elected = { $node } 成为控制器，epoch { $epoch }
why-ev-controller-gone = { $node } 不再是控制器：其会话已结束
# $node, $epoch
why-ev-controller-election = { $node } 参选活动控制器，epoch { $epoch }
# $node, $epoch
why-ev-controller-active = { $node } 成为活动控制器，epoch { $epoch }
why-ev-controller-inactive = { $node } 不再是活动控制器
# $node, $count
why-ev-metadata-truncated = { $node } 删除 { $count } 个从未提交的元数据变更
why-ev-control-refused = { $node } 拒绝 { $epoch } 上的控制器的请求：{ $error }
why-ev-produced = { $node } 收到 { $count } 条要写入 { $partition } 的消息
why-ev-sent = { $node } 向 { $partition } 发送一批消息（第 { $attempt } 次）
why-ev-acknowledged = { $node }：{ $partition } 确认 { $count } 条消息（acks={ $acks }）
why-ev-retried = { $node } 将重试写入 { $partition } 的一批消息：{ $error }
why-ev-refused = { $node } 放弃写入 { $partition } 的 { $count } 条消息：{ $error }
why-ev-producer-epoch = { $node } 改用 producer epoch { $epoch }
why-ev-produce-refused = { $node } 拒绝 { $producer } 写入 { $partition } 的一批消息：{ $error }
why-ev-duplicate-dropped = { $node } 识别出 { $producer } 的重复批次：它已在 { $partition } 的偏移量 { $offset }
why-ev-consumed = { $node } 读取 { $partition } 的 { $count } 条消息，到偏移量 { $offset }
why-ev-position-reset = { $node } 将其在 { $partition } 的位置设为 { $offset }
why-ev-offset-refused = { $node } 无法得到读取 { $partition } 的偏移量：{ $error }
why-ev-consumer-failed = { $node } 停止读取 { $partition }：{ $error }
why-ev-disconnected = { $node } 与 { $peer } 的连接断开
why-ev-request-timed-out = { $node } 发给 { $peer } 的请求超时
why-ev-worked = { $node } 用 { $length } 处理{ $work }
why-ev-worked-later = { $node } 用 { $length } 处理{ $work }，此前它等了 { $waited } 才有空闲的处理线程
why-work-produce = 一个写入请求
why-work-follower-fetch = 一个 follower 的拉取请求
why-work-consumer-fetch = 一个消费者的拉取请求
why-work-other = 一个请求
why-work-replication = 拉取到的消息
why-work-metadata = 新的元数据
why-ev-process-down = { $node } 离线
why-ev-process-up = { $node } 的进程启动
why-ev-log-start-moved = { $node } 删除 { $partition } 的 { $count } 条旧消息；日志现在从偏移量 { $offset } 开始
why-ev-coordinator-loaded = { $node } 读取 { $partition }，成为其中消费者组的协调器
why-ev-coordinator-resigned = { $node } 不再是 { $partition } 中消费者组的协调器
why-ev-offset-loaded = { $node } 读到消费者组 { $group } 在 { $partition } 的已提交偏移量为 { $offset }
why-ev-offset-committed = 消费者组 { $group } 提交了 { $partition } 的偏移量 { $offset }
why-ev-commit-acknowledged = { $node } 确认消费者组的一次偏移量提交，它存放在 { $partition }
why-ev-member-joined = { $node } 加入消费者组 { $group }
why-ev-member-left = { $node } 退出消费者组 { $group }
why-ev-member-silent = { $node } 因会话超时被移出消费者组 { $group }
why-ev-member-late = { $node } 未及时参与再均衡，被移出消费者组 { $group }
why-ev-rebalance-started = 消费者组 { $group } 开始再均衡
why-ev-rebalance-completed = 消费者组 { $group } 完成再均衡（第 { $generation } 代，{ $members } 个成员）
why-ev-group-empty = 消费者组 { $group } 没有成员了
why-ev-coordinator-reached = { $node } 连上了协调器 { $broker }
why-ev-coordinator-lost = { $node } 没有可用的协调器：{ $error }
why-ev-assigned = { $node } 分到 { $partition }
why-ev-revoked = { $node } 交出 { $partition }
why-ev-partition-lost = { $node } 发现 { $partition } 已不归自己
why-ev-no-offset = { $node } 得知消费者组在 { $partition } 没有已提交偏移量
why-ev-offset-fetched = { $node } 得知消费者组在 { $partition } 的已提交偏移量：{ $offset }，带有 leader epoch
why-ev-offset-fetched-bare = { $node } 得知消费者组在 { $partition } 的已提交偏移量：{ $offset }，没有可核对的 leader epoch
why-ev-resumed = { $node } 从消费者组已提交的偏移量 { $offset } 继续读取 { $partition }
why-ev-processed = { $node } 已将 { $partition } 处理到偏移量 { $offset }
why-ev-commit-failed = { $node } 提交偏移量失败：{ $error }
why-ev-poll-timed-out = { $node } 超过 max.poll.interval.ms 未调用 poll，退出消费者组
why-ev-power-lost = { $node } 丢失 { $partition } 的 { $count } 条未刷盘消息
why-ev-log-lost = { $node } 随磁盘丢失 { $partition } 的日志，共 { $count } 条消息
why-ev-replica-deleted = { $node } 删除 { $partition } 的副本
why-ev-replica-offline = { $node } 无法再使用 { $partition } 的日志
why-ev-throttled = { $node } 复制 { $partition } 时受到 { $rate }/s 的限流
why-ev-recovery = { $node } 开始恢复 { $size } 日志
why-ev-disk-full = { $node } 的 { $dir } 没有剩余空间
why-ev-log-dir-failed = { $node } 发现日志目录 { $dir } 发生故障
why-ev-log-dir-offline = 控制器得知 { $node } 的日志目录 { $dir } 发生故障
why-ev-halted = { $node } 停止：没有这个故障的日志目录，它无法运行

## Explanations: partition changes

why-ch-created = { $partition } 已创建：leader { $leader }，ISR { $isr }
why-ch-leader = { $partition }：{ $leader } 当选 leader，leader epoch { $epoch }
why-ch-no-leader = { $partition } 没有 leader，leader epoch { $epoch }
why-ch-isr = ISR { $before } → { $after }
why-ch-elr = ELR { $before } → { $after }
why-ch-replicas = 副本 { $before } → { $after }
why-ch-recovered = leader 已恢复
why-ch-unclean = unclean 选举：可能丢失消息
why-ch-other = { $partition }：leader epoch { $epoch }，partition epoch { $partition-epoch }
why-ch-subject = { $partition }：{ $changes }
why-cause-gone = { $broker } 在 ZooKeeper 中的节点消失了
why-cause-back = { $broker } 回到了 ZooKeeper
why-cause-fenced = { $broker } 被隔离
why-cause-stopped = { $broker } 已停止
why-cause-unfenced = { $broker } 解除隔离
why-cause-registered = { $broker } 在非正常关闭后重新注册
why-cause-shutdown = { $broker } 正在关闭
why-cause-shrink = leader 移出了落后的 follower
why-cause-expand = leader 加入了已追上的 follower
why-cause-recovered = leader 已恢复
why-cause-election = leader 选举
why-cause-reassignment = 分区重分配
why-cause-config = 参数被修改
why-cause-directory = 日志目录已分配
why-cause-log-dir = { $broker } 的一个日志目录发生故障

## Explanations: what the script makes happen

why-act-crash = { $node } 崩溃（kill -9）
why-act-power-loss = { $node } 断电
why-act-stop = { $node } 开始关闭
why-act-start = { $node } 启动
why-act-restart = { $node } 重启
why-act-pause = { $node } 暂停（SIGSTOP）
why-act-resume = { $node } 继续运行（SIGCONT）
why-act-commit = { $node } 提交偏移量
why-act-begin-transaction = { $node } 开始一个事务
why-act-commit-transaction = { $node } 提交事务
why-act-abort-transaction = { $node } 中止事务
why-act-wipe = { $node } 换上空磁盘
why-act-delete-shutdown-file = { $node } 丢失 clean-shutdown 文件
why-act-lose-tail = { $node } 丢失一个日志的末尾
why-act-fail-log-dir = { $node } 的日志目录 { $dir } 的磁盘发生故障
why-act-replace-log-dir = { $node } 的日志目录 { $dir } 换上空磁盘
why-act-fill-disk = 其他文件占满 { $node } 的磁盘
why-act-free-disk = { $node } 的磁盘又有了空间
why-act-throttle = { $partition } 的迁移被限流到 { $rate }/s
why-act-cut = { $link } 的链路被切断
why-act-heal = { $link } 的链路恢复
why-act-heal-all = 所有链路恢复
why-act-slow = { $link } 的链路延迟变为 { $latency }
why-act-slow-disk = { $node } 的磁盘现在每次写入要 { $latency }
why-act-usual-disk = { $node } 的磁盘恢复平时的速度
why-act-slow-broker = { $node } 的处理时间现在是平时的 { $factor } 倍
why-act-usual-pace = { $node } 恢复平时的速度
why-act-elect-preferred = 管理员请求首选 leader 选举：{ $partitions }
why-act-elect-unclean = 管理员请求 unclean 选举：{ $partitions }
why-act-set = { $target }：{ $setting } 设为 { $value }
why-act-unset = { $target }：{ $setting } 恢复默认值
why-act-cluster = 集群
why-act-produce = { $producer } 收到指令发送 { $count } 条消息
why-act-rate = { $producer } 改为每 { $interval } 发送一条消息
why-act-rate-stop = { $producer } 停止发送
why-act-consume = { $consumer } 继续读取
why-act-consume-stop = { $consumer } 停止读取
why-act-reassign = 管理员将 { $partition } 移到副本 { $replicas }
why-act-reassign-cancel = 管理员取消移动 { $partition }
why-act-create-topic = 管理员创建主题 { $topic }
why-act-ignored = 无效：{ $action }
why-act-start-waits = { $node } 停止后将立即重新启动
why-act-everything = 所有分区

## Explanations: the reason in one sentence

gist-so = { $cause }，因此 { $effect }
gist-and-so = { $first }，{ $second }
gist-besides = { $faults }，这本来也足以导致同样的结果
gist-since = 从 { $time } 起，{ $effect }
gist-from-to = 从 { $time } 到 { $end }，{ $effect }
gist-it = 它
gist-they = 它们
gist-only-had-when =
    { $count ->
        [one] 只有 { $replicas } 有这条消息，而 { $faults }
       *[other] 只有 { $replicas } 有这些消息，而 { $faults }
    }
gist-only-had =
    { $count ->
        [one] 只有 { $replicas } 有这条消息，而 { $faults }
       *[other] 只有 { $replicas } 有这些消息，而 { $faults }
    }
gist-then-unclean = { $sentence }；随后的 unclean 选举让 { $leader } 当选 leader
gist-led-without =
    { $count ->
        [one] { $leader } 在 { $time } 当选 leader 时没有这条消息
       *[other] { $leader } 在 { $time } 当选 leader 时没有这些消息
    }
gist-led-unclean =
    { $count ->
        [one] unclean 选举在 { $time } 让没有这条消息的 { $leader } 当选 leader
       *[other] unclean 选举在 { $time } 让没有这些消息的 { $leader } 当选 leader
    }
gist-not-waited-for =
    { $count ->
        [one] { $leader } 没有等 { $replica } 就确认了这条消息，随后 { $replica } 当选 leader
       *[other] { $leader } 没有等 { $replica } 就确认了这些消息，随后 { $replica } 当选 leader
    }
gist-joined-without =
    { $count ->
        [one] { $replica } 在 { $time } 加入 ISR 时没有这条消息，随后当选 leader
       *[other] { $replica } 在 { $time } 加入 ISR 时没有这些消息，随后当选 leader
    }
gist-truncated-first =
    { $count ->
        [one] { $replica } 在 { $time } 截断了这条消息，随后当选 leader
       *[other] { $replica } 在 { $time } 截断了这些消息，随后当选 leader
    }
gist-deposed = { $leader } 还不知道另一个 broker 已在 { $time } 当选 leader
gist-never-written =
    { $count ->
        [one] acks=0 时，生产者没有发现这条消息从未写入
       *[other] acks=0 时，生产者没有发现这些消息从未写入
    }
gist-unflushed =
    { $count ->
        [one] 这条消息还没有刷盘
       *[other] 这些消息还没有刷盘
    }
gist-leader-unflushed = 在 { $time } 当选 leader 的 { $leader } 当时还没有把消息刷盘
gist-too-few = 只有 { $replicas } 是同步副本，而 min.insync.replicas 为 { $minimum }
gist-too-few-in = { $partition } 只有 { $replicas } 是同步副本，而 min.insync.replicas 为 { $minimum }
gist-none-in-sync = 没有任何同步副本
gist-no-leader = { $partition } 从 { $time } 起没有可用的 leader
gist-no-leader-until = { $partition } 从 { $time } 到 { $end } 没有可用的 leader
gist-too-few-for-acks = 只有 { $replicas } 已同步，而 acks={ $acks } 要等待 { $acks } 个副本
gist-depends-on-election = 如果下一个 leader 是 { $holders }，消息会保留；如果是 { $lacking }，消息可能丢失
gist-depends-on-operator = 只有管理员在 { $lacking } 成为 leader 之前让未同步的 { $holders } 当选，消息才会保留
gist-depends-on-delivery = 消息还在途中，到达不了 leader 就会丢失
gist-no-controller = 无法选举 leader，也无法变更 ISR
gist-no-majority = 控制器不足多数（{ $all } 个中剩 { $count } 个），无法选举 leader，也无法变更 ISR
gist-no-active-controller = 没有控制器获得多数，无法选举 leader，也无法变更 ISR
gist-cut-off = { $client } 无法访问 leader
gist-unanswered = 生产者等待 { $broker } 的响应等了 { $timeout }（request.timeout.ms）
gist-fetch-unanswered = 消费者等待 { $broker } 的响应等了 { $timeout }（它的 request.timeout.ms）
gist-waited-for-response = 生产者等待 { $broker } 的响应 { $timeout }
gist-leader-gone = 直到运行结束都没有可用的 leader
gist-leader-gone-until = 直到 { $time } 都没有可用的 leader
gist-waited-for = 要等 { $replicas } 追上或离开 ISR，消息才能提交
gist-leader-moved = { $leader } 在 { $time } 当选 leader
gist-first-eligible = 下一个有资格当选的副本是 { $leader }
gist-nobody-in-sync = 没有剩下任何同步副本
gist-only-out-of-sync = 没有剩下任何同步副本：{ $replicas } 在运行，但未同步
gist-fell-behind = { $replicas } 超过 { $limit } 没有追上 leader（replica.lag.time.max.ms）
gist-caught-up = { $replicas } 现在已追上 leader
gist-caught-up-since-start = { $replica } 在 { $time } 启动，现在已追上 leader
gist-too-far-behind = { $replica } 比 leader 落后 { $count } 条消息，而 replica.lag.max.messages 为 { $limit }
gist-last-known-leader = 没有剩下任何同步副本，而 { $leader } 是最后已知的 leader
gist-silent = { $broker } 的最后一次心跳在 { $time }，{ $length } 后会话过期
gist-old-session = { $broker } 之前的会话还没有过期
gist-truncates-to-high-watermark = 在 Kafka 0.11 之前，follower 换了 leader 后会把日志截断到自己的高水位
gist-below-position = 新 leader 的日志到偏移量 { $end } 就结束了，低于消费者的位置（{ $position }）
gist-sent-again = { $producer } 又发送了一次
gist-sent-again-unnoticed = { $producer } 又发送了一次，而没有幂等时 broker 无法识别重复的消息
gist-acknowledged-unasked = 当时的 leader 是 { $leader }。acks=0 时，生产者不等待响应。
gist-acknowledged-alone =
    { $count ->
        [one] 当时的 leader 是 { $leader }。acks=1 时，它不等待 follower，就确认了这条消息。
       *[other] 当时的 leader 是 { $leader }。acks=1 时，它不等待 follower，就确认了这些消息。
    }
gist-acknowledged-by-isr = 当时的 leader 是 { $leader }。acks=all 时，它只等待 ISR，而 ISR 为 { $isr }。

## Causes that trials have confirmed

cause-from-to = { $time } 至 { $end }：{ $cause }
cause-around = { $time } 前后：{ $cause }
cause-some-records = 其中 { $count } 条：{ $cause }
cause-rest = 其余部分还需要另外 { $count } 个故障{ $lines }。
cause-in-brackets = （{ $lines }）
cause-lines = 第 { $lines } 行
cause-either = 两者之一即已足够：{ $first }，或者 { $second }。
cause-any = 以下任何一项即已足够：{ $ways }。
cause-request = 管理员在 { $time } 执行了 `{ $action }`
cause-action = 脚本在 { $time } 执行了 `{ $action }`
cause-setting = { $setting } 是原因之一：改为 { $value } 就不会发生。
cause-setting-partly = { $setting } 是原因之一：改为 { $value } 会减轻。
cause-values = { $first } 或 { $second }
cause-session = { $setting } 是原因之一：成员失联后，消费者组要等这么久。
cause-links = 脚本中的 `link` 行是原因之一：去掉这些链路的设置就不会发生。
cause-links-partly = 脚本中的 `link` 行是原因之一：去掉这些链路的设置会减轻。
cause-too-slow = 消费者组 { $group } 每秒最多处理 { $capacity } 条消息，而每秒写入 { $rate } 条。
cause-no-fault = 没有脚本中的故障，这也会发生。
cause-out-of-sync = { $replicas } 在运行，但不能成为 leader：ISR 为 { $isr }。
cause-chance = 这取决于偶然：{ $seeds } 个种子中有 { $count } 个会发生。
cause-chance-amount = 数量取决于偶然：{ $seeds } 个种子的结果在 { $least } 到 { $most } 之间。
cause-untried = 原因可能不完整：运行太长，有 { $count } 个故障未能逐一去掉重试{ $lines }。
cause-unproved = 原因可能不完整：运行太长，未能试验仅凭这些故障是否足够。
cause-settings-untried = 运行太长，未能试验其他参数和种子。
cause-pending = 正在逐一去掉故障重新运行，以查找原因…
cause-writes-resumed = 写入在 { $time } 恢复。
cause-ended = 这在 { $time } 结束。
cause-lasts = 这一直持续到运行结束。
cause-same = 它由同样的故障造成。
cause-tried = 提到的每个故障，都通过去掉它重新运行脚本验证过。
cause-bystanders = 去掉 { $lines }，损害也不会减少。
cause-see-all = 要查看所有事件，运行：{ $command }
cause-mark-needed = 原因
cause-mark-either = 可互相替代的原因
cause-mark-bystander = 无关
cause-restart-unfinished = 运行结束时，滚动重启仍未完成
cause-move-unfinished = 运行结束时，{ $partitions } 的重分配仍未完成
cause-under-replicated = 运行结束时，{ $partition } 有副本不在 ISR 中
cause-never-catches-up = { $clause }：在这样的负载和 { $rate }/s 的限流下，broker { $broker } 永远追不上。它落后 { $count } 条，而且越来越多
cause-still-throttled = { $clause }：{ $rate }/s 的限流拖慢了 broker { $broker }。它落后 { $count } 条
cause-disks-full = 磁盘写满：{ $places }
cause-on-broker-at = broker { $broker }（{ $time }）
cause-no-effect = { $time } 的 `{ $action }` 没有效果
cause-no-effect-running = { $clause }，因为该 broker 仍在运行
cause-no-effect-more = { $clause }；另有 { $count } 个操作也没有效果
cause-follower-reads = Highwater 不模拟 { $library } 自己从 follower 读取的逻辑，而是采用 Java 客户端的规则。
cause-without-threads = 在缓慢的 broker 上，这可能决定哪些请求要等待

## Advice: what would have prevented a loss, and at what price

advice-lost = { $subject } 有 { $count } 条已确认的消息丢失。
advice-at-risk = { $subject } 有 { $count } 条已确认的消息有丢失风险。
advice-duplicated = 日志中有 { $subject } 的 { $count } 条重复消息。
advice-failed = { $subject } 有 { $count } 条消息被拒绝、超时或没有响应。
advice-waited = { $producer } 的写入最长等待了 { $length }。
advice-stopped = { $producer } 的写入中断了 { $length }。
advice-unread = 消费者 { $name } 有 { $length } 读不到等着的消息。
advice-leaderless = { $partition } 有 { $length } 没有可用的 leader。
advice-more-partitions = 同样的建议适用于另外 { $count } 个分区。
advice-of-producer = 生产者 { $producer } 设置 { $setting }
advice-of-producers = 生产者 { $producers } 都设置 { $setting }
advice-of-idempotence = 生产者 { $producer } 设置 { $setting }（它要求 acks=all）
advice-of-topic = 主题 { $topic } 设置 { $setting }
advice-of-consumer = 消费者 { $name } 使用 { $setting }
advice-of-cluster = 设置 { $setting }
advice-no-elect-unclean = 管理员不发起 unclean leader 选举
advice-restart-in-sync = 上一个 broker 恢复同步后，再重启下一个
advice-three-controllers = 使用三个控制器
advice-five-controllers = 使用五个控制器
advice-another-broker = 增加一个 broker，让 { $topic } 有 { $factor } 个副本
advice-spread = 把 { $topic } 的副本放到不同的机架
advice-own-rack = 把同时发生故障的 broker { $ids } 单独放进一个机架，并把 { $topic } 的副本分散到各机架
advice-another-rack = 在新的机架增加一个 broker，并把 { $topic } 的副本分散到各机架
advice-reassign = 移除 broker { $ids } 时重分配其副本
advice-both = { $first }，同时 { $second }
advice-helps = 有效：{ $change }，问题不再出现。
advice-partly-records = 部分有效：{ $change }，仍有 { $count } 条消息。
advice-partly-time = 部分有效：{ $change }，仍有 { $length }。
advice-no-use = 单独使用基本无效：{ $change }。
advice-cut-short = 运行时间过长，效果未知：{ $change }。
advice-no-single = 尝试了 { $count } 项改动，没有一项能单独避免。
advice-no-pair = 尝试过的两两组合也不能避免。
advice-nothing-to-try = Highwater 没有可以尝试的改动。
advice-incomplete = 组合太多，没有全部尝试。
advice-at-no-price = 这次运行中没有代价。
advice-weaker = 持久性变弱：之后的故障可能导致消息丢失。
advice-copies-cost = 每条消息多存一份，会占用更多磁盘和网络。
advice-machines-cost = 需要更多机器。
advice-timing = 是否有效取决于故障持续多久。
advice-session-cost = 较短的暂停也会被当作故障，使 broker 被隔离。
advice-member-session-cost = 成员较短的暂停也会触发再均衡。
advice-lag-cost = 较短的延迟也会使 follower 被移出 ISR。
advice-request-cost = 只是较慢的请求也会因此超时。
advice-retention-cost = 日志会占用更多磁盘空间，积压也可能不断增长而无人察觉。
advice-patience-cost = 应用会更晚得知失败。
advice-upgrade = Kafka { $release }
advice-upgrade-cost = 需要升级 broker 和客户端，默认值也会随之改变。
advice-third-site = 把控制器 { $controller } 移到第三个站点
advice-third-site-cost = 需要在第三个站点有一台机器。
advice-orderly-restart = 逐个正常停止 broker，等它回到 ISR 后再处理下一个
advice-orderly-restart-cost = 只适用于计划内的重启，而且耗时更长。
advice-stop-isolated = 在 { $time } 杀掉连不上控制器的 broker { $broker }
advice-elect-by-hand = 在 { $time } 手动进行 unclean 选举
advice-operator-cost = 需要有人及时发现故障并处理。
advice-keep-up = 让消费者跟上写入：消费者组 { $group } 使用 { $setting }
advice-keep-up-cost = 需要更快的处理，或者更多成员和分区。
advice-throttled = 运行结束时，被限流的副本共落后 { $count } 条。
advice-make-room = 在 { $time } 为 broker { $broker } 腾出空间并重启
advice-let-recover = 不在 broker 恢复期间终止它
advice-let-recover-cost = 存活探针在启动时需要等得更久。
advice-larger-disks-cost = 如果保留策略不能及时腾出空间，磁盘只是晚些写满。
advice-deletion-cost = 较早的消息无论是否读过都会被删除。
advice-threads-cost = 磁盘的速度必须跟得上所有线程。
advice-segments-cost = broker 打开的文件会更多，刷盘也更频繁。
advice-throttle-cost = 复制会占用更多网络和磁盘，留给客户端的更少。
advice-exactly-once = 输出和偏移量使用同一个事务：transactional.id 和 commit=transaction
advice-exactly-once-cost = 输出的读取方需要 read_committed，并且要等待每次提交。
advice-transaction-timeout-cost = 耗时更长的事务会被中止。
advice-in-flight-cost = 每个批次都要等上一个批次的响应。
advice-by-chance = 只对部分种子有效：{ $change }。
advice-here-only = 本次运行中可避免，换用其他种子则只能减轻：{ $change }。
advice-worse = 弊大于利：{ $change }。
advice-none-helps = 试过的改动都没有帮助。
advice-see-all = 要查看试过的所有改动，运行：{ $command }
advice-needs-all = 但这样只要有一个 broker 离线，acks=all 的写入就会停止。
advice-disks-cost = 在真实的磁盘上，每条消息都要等待刷盘；这里刷盘不耗时间。
advice-price = 代价：{ $prices }。
advice-price-failed = 多 { $count } 条消息被拒绝、超时或没有响应
advice-price-lost = 多丢失 { $count } 条已确认的消息
advice-price-duplicated = 多 { $count } 条重复消息
advice-price-leaderless = 没有可用 leader 的时间多 { $length }
advice-price-stalled = acks=all 写入停滞的时间多 { $length }
advice-price-of-all = { $price }（所有分区合计）
advice-price-latency = 确认延迟的中位数由 { $before } 变为 { $after }
advice-separator = ；
advice-safe = 用此参数重新查找：尝试了 { $count } 种故障时序（最多 { $faults }），没有发现问题。
advice-not-safe = 还不够：其他故障仍会丢失消息，尝试 { $count } 种故障时序（最多 { $faults }）后发现。
advice-none-safe = 这些改动都不能防止查找到的所有丢失。
advice-nothing = 没有需要避免的问题：没有消息丢失、重复或被拒绝，客户端和 leader 的中断都不超过 1 s。
advice-effect = { $changes } 时，{ $effects }。
advice-effect-change = 采用这项修改
advice-effect-also = 、
advice-effect-and = ，
advice-effect-lost = 丢失的消息从 { $before } 条变为 { $after } 条
advice-effect-refused = 被拒绝的消息从 { $before } 条变为 { $after } 条
advice-effect-timed-out = 超时的消息从 { $before } 条变为 { $after } 条
advice-effect-pending = 等待响应的消息从 { $before } 条变为 { $after } 条
advice-effect-duplicated = 重复的消息从 { $before } 条变为 { $after } 条
advice-effect-waited = 写入的等待时间从 { $before } 变为 { $after }
advice-effect-unread = 读取的中断时间从 { $before } 变为 { $after }
advice-effect-at-risk = 有丢失风险的消息从 { $before } 条变为 { $after } 条
advice-effect-leaderless = 没有可用 leader 的时间从 { $before } 变为 { $after }
advice-list = ，
advice-skipped = 消费者组 { $group } 跳过了 { $count } 条消息。
advice-reordered = { $subject } 有 { $count } 条消息在日志中排在更晚的消息之后。
advice-misdecided = { $subject } 有 { $count } 条消息悬挂在事务中，或未经提交就可见。
advice-unwritten = 消费者组 { $group } 的输出缺少 { $count } 条已处理的输入。
advice-written-again = 消费者组 { $group } 有 { $count } 条输入在输出中出现不止一次。
advice-repeated = 消费者组 { $group } 重复处理了 { $count } 条消息。
advice-idle = 消费者组 { $group } 消费停滞 { $length }，消息积压。
advice-commits-stuck = 消费者组 { $group } 的提交都没有成功，共 { $length }。
advice-of-group = 消费者组 { $group } 的成员使用 { $setting }
advice-offsets-replicas = 让 __consumer_offsets 有 { $factor } 个副本（offsets.topic.replication.factor；主题已存在时要重分配）
advice-price-skipped = 多跳过 { $count } 条消息
advice-price-repeated = 多重复处理 { $count } 条消息
advice-price-idle = 消费停滞的时间多 { $length }
advice-effect-skipped = 跳过的消息从 { $before } 条变为 { $after } 条
advice-effect-reordered = 乱序的消息从 { $before } 条变为 { $after } 条
advice-effect-misdecided = 悬挂或误提交的消息从 { $before } 条变为 { $after } 条
advice-effect-unwritten = 输出中缺少的输入从 { $before } 条变为 { $after } 条
advice-effect-written-again = 重复写入的输入从 { $before } 条变为 { $after } 条
advice-effect-repeated = 重复处理的消息从 { $before } 条变为 { $after } 条
advice-effect-commits-stuck = 已提交偏移量停滞的时间从 { $before } 变为 { $after }
advice-still-skips = 还不够：其他故障仍会让消费者组跳过消息，在 { $schedules } 种故障时序（最多 { $faults }）之后发现。
advice-also = 此外：{ $changes }。
advice-result = 采用 { $change } 后：{ $changes }。
advice-leave-out = 不执行 `{ $line }`
advice-stop-blocking = 在 { $time } 关闭 broker { $broker }，让它离开 ISR
advice-behind = 消费者组 { $group } 积压了 { $count } 条消息。
advice-aborted = { $subject } 有 { $count } 条已确认的消息被中止。
advice-commit-cost = 这相当于 enable.auto.commit=false，并在每次 poll 的消息处理完后同步提交。恰好在提交前崩溃，仍会重复处理消息。
advice-batch-cost = 更大的批次占用更多内存。
advice-open-cost = 生产者出故障时，read_committed 会被挡住这么久。
advice-lower-bound-cost = 这项修改同时调低 group.consumer.min.session.timeout.ms。成员较短的暂停也会引发再均衡。
advice-own-id-cost = 这只适用于做不同工作的生产者：它们不再互相隔离。
advice-leave-out-cost = 这项操作原本的目的也就没有达成。
advice-interval-cost = 恰好在提交前崩溃，仍会重复处理消息。

## Search for schedules that lose data

search-nothing = 没有发现消息丢失，Kafka 的保证也都成立：尝试了 { $count } 种故障时序（最多 { $faults }）。这不是证明：其他时序仍可能丢失消息。
search-crashes = { $count } 次崩溃
search-power-losses = { $count } 次断电
search-restarts = { $count } 次重启
search-pauses = { $count } 次暂停
search-cuts = { $count } 次链路中断
search-slow-links = { $count } 次链路变慢
search-slow-disks = { $count } 次磁盘变慢
search-bursts = { $count } 次突发的大量消息
search-racks = { $count } 次机架故障
search-covered = 发生 leader 选举的时序：{ $elections }；ISR 有变化：{ $isr-changes }；日志被截断：{ $truncations }。不同的事件过程：{ $courses }。
search-nothing-random = 尝试了 { $count } 个随机脚本，没有发现问题：Kafka 的所有保证都成立。这不是证明。
search-found =
    { $count ->
        [one] 第一种时序就发现了问题。
       *[other] 尝试 { $count } 种时序后发现。
    }
search-weak = 对于以 acks=0 或 acks=1 确认的消息，Kafka 不保证不丢失。故障更多时可能丢失。
search-too-short = 这次运行太短，来不及完成故障转移：选出新 leader 最长需要 { $length }。延长运行时间，才可能发现更多问题。
search-without-power-loss = 这次没有尝试断电。断电可能丢失尚未刷盘的消息。
search-no-racks = 脚本没有机架，因此没有机架发生故障。请为 broker 设置 `broker.rack`。
search-without-racks = 这次没有尝试整个机架的故障。
search-own = 脚本本身的故障就足以造成此问题。
search-violated = Kafka 的保证“{ $guarantee }”在 { $time } 被违反：{ $what }。
search-unmet = `expect { $expectation }` 未通过。
search-odds = 从每个时刻起重新运行 { $futures } 次，随机改变其后各次故障的时间或所在的 broker，或者去掉它们；负载和网络不变。结果相同的比例：
search-odds-decided = 从 { $time } 起，每次运行的结果都相同。
search-odds-nothing = 这次运行没有丢失消息，所有保证都成立，断言也都通过
search-odds-nothing-help = `highwater search FILE` 会查找导致数据丢失的故障
search-members = { $count } 次消费者组成员故障
search-nothing-skipped = 没有发现消息丢失或被跳过，Kafka 的保证也都成立：尝试了 { $schedules } 种故障时序（最多 { $faults }）。这不是证明：其他时序仍可能丢失或跳过消息。
search-only-losses = 发现丢失后搜索继续进行。在 { $schedules } 种故障时序中，没有消费者组跳过消息。

## Verdict of a run

verdict-head-duplicated = 已确认的消息没有丢失，但写入了 { $count } 条重复消息。
verdict-head-not-guaranteed = 这次没有丢失已确认的消息，但 acks={ $acks } 并不保证这一点。
verdict-head-but = { $problem }。已确认的消息没有丢失。
verdict-head-lost = 丢失了 { $count } 条已确认的消息。
verdict-head-stopped = 已确认的消息没有丢失，但从 { $time } 起没有一次写入成功。
verdict-head-stopped-of = 已确认的消息没有丢失，但从 { $time } 起 { $partition } 没有一次写入成功。
verdict-head-no-writes = 没有一次写入成功。
verdict-head-failed = 已确认的消息没有丢失，但有 { $count } 条消息没有写入成功。
verdict-head-waited = 没有丢失任何已确认的消息，但写入最长等待了 { $length }。
verdict-head-good = 没有丢失任何已确认的消息。
verdict-head-empty = 没有发送任何消息。
verdict-lost = 丢失了 { $count } 条已确认的消息
verdict-at-risk = { $count } 条已确认的消息有丢失风险
verdict-good = 没有丢失任何已确认的消息
verdict-empty = 没有发送任何消息
verdict-not-guaranteed = acks={ $acks } 时，这类故障可能丢失已确认的消息
verdict-duplicated = 写入了 { $count } 条重复消息
verdict-reordered = 有 { $count } 条消息乱序
verdict-diverged = { $partitions } 的副本不一致
verdict-more-partitions = { $partition } 和另外 { $count } 个分区
verdict-partitions = { $count } 个分区
verdict-no-writes = 没有一次写入成功
verdict-stopped = 从 { $time } 起没有一次写入成功
verdict-stopped-of = 从 { $time } 起 { $producers } 没有一次写入成功
verdict-failed = 有 { $count } 条消息写入失败
verdict-waited = 写入最长等待了 { $length }
verdict-write-outage = 写入中断了 { $length }
verdict-write-outage-of = { $name } 的写入中断了 { $length }
verdict-write-outage-in = { $partitions } 的写入中断了 { $length }
verdict-write-outage-of-in = { $name } 对 { $partitions } 的写入中断了 { $length }
verdict-read-outage = 消费者 { $name } 读不到已提交的消息，持续 { $length }
verdict-read-outage-in = 消费者 { $name } 读不到 { $partitions } 已提交的消息，持续 { $length }
verdict-held = 消费者 { $name } 读不到高水位以下的消息，持续 { $length }
verdict-held-in = 消费者 { $name } 读不到 { $partitions } 高水位以下的消息，持续 { $length }
verdict-for-once = { $length }（{ $from } 至 { $to }）
verdict-for-the-rest = { $length }（{ $from } 至运行结束）
verdict-for-often = { $length }（共 { $count } 次，整次运行 { $run }）
verdict-for-up-to = { $length }（最长）
verdict-for-up-to-in-all = { $length }（累计最长）
verdict-longest = 最长的一次中断：{ $cause }
verdict-explains = 这是其中 { $count } 条的原因，其余另有原因。
verdict-more-producers = { $outage }；另有 { $count } 个生产者也曾中断
verdict-more-consumers = { $outage }；另有 { $count } 个消费者也曾中断
verdict-no-leader = { $partition } 有 { $length } 没有可用的 leader
verdict-no-leaders = { $count } 个分区没有可用的 leader，最长 { $length }
verdict-missed = 消费者 { $name } 漏读了 { $count } 条已提交的消息
verdict-read-and-gone = 消费者读过的 { $count } 条消息已不在日志中
verdict-writes-well = 写入没有中断。
verdict-writes-untested = 没有测试写入。
verdict-reads-well = 读取没有中断。
verdict-reads-caught-up = 中断没有妨碍消费者读到已提交的消息。
verdict-reads-untested = 没有消费者，因此没有测试读取。
verdict-not-simulated = Highwater 不模拟 { $keys }：{ $consequence }。
verdict-unfinished = 运行在故障中途结束：{ $states }。
verdict-unrecovered = 运行在故障中途结束：还没有完全恢复。
verdict-is-down = { $nodes } 离线
verdict-is-paused = { $nodes } 已暂停
verdict-link-fails = 有链路被切断或变慢
verdict-broker-slow = 有 broker 或其磁盘变慢
verdict-disk-full = 有磁盘已满
verdict-dir-offline = 有日志目录在重启前一直离线
verdict-throttled = 有副本因限流而落后
verdict-needs-election = 有分区仍然没有 leader，而 unclean 选举可能丢失消息
verdict-minimum-too-high = 有分区的副本数少于 min.insync.replicas
verdict-run-on = 要看到结果，请用 { $lines } 延长运行。
verdict-repair-and-run-on = 要恢复并延长运行，请写入 { $lines }。
verdict-repair-at-a-risk = 要一次全部恢复并延长运行，请写入 { $lines }。这可能丢失有风险的消息。
verdict-no-acks = { $from }–{ $to } 期间没有写入成功
verdict-no-acks-often = 最长 { $longest } 没有写入成功，共 { $times } 次
verdict-late = { $count } 条消息确认过慢，最长 { $longest }
verdict-kept = Kafka 的 { $count } 项复制保证成立。
verdict-broken = Kafka 的保证被违反：{ $guarantee }（{ $times }）。
verdict-not-promised = Kafka 此时不保证这一点，这次也被违反：{ $guarantee }（{ $times }）。
verdict-weak-acks = 以 acks=0 或 acks=1 确认的消息，本来就不保证不丢失。这次丢失 { $times }。
verdict-without-idempotence = 未启用幂等时，Kafka 不保证消息只写入一次且有序。本次受影响：{ $times }。
verdict-of-records = { $count } 条消息
verdict-of-times = { $count } 次
verdict-first-at = ，首次在 { $time }
verdict-list = 、
verdict-without-groups = 真实的消费者组可能以其他方式分配分区，也可能遗忘偏移量
verdict-without-roles = 如果真实的 broker 兼任控制器，两者会一起故障，控制器可能不足多数
verdict-without-transactions = 真实的事务可能一直处于已准备状态，直到另一个系统作出决定
verdict-without-retention = 真实的集群可能压缩日志，或把旧消息移到别处
verdict-without-limits = 真实的集群可能拒绝过大的消息
verdict-without-formats = 真实的集群可能遵循旧版本的规则
verdict-without-partitioner = 真实的生产者可能把消息发到其他分区
verdict-roll = 滚动重启
verdict-roll-back = { $brokers } 在 { $time } 时重启，{ $length } 后恢复同步。
verdict-roll-not-back = { $brokers } 在 { $time } 时重启，到运行结束时仍未同步。
verdict-roll-stopped = acks=all 的写入中断 { $length }：{ $partitions }。
verdict-roll-calm = acks=all 的写入没有中断。
verdict-roll-more = { $partitions }，另有 { $count } 个分区
verdict-roll-waiting = 到运行结束时，{ $brokers } 尚未重启。
verdict-reads-stalled = 某个分区的复制停滞期间，它的消费者至少有 { $time } 没有读到新消息。

## 终端中的运行摘要

summary-advise = 要查找可以避免这种情况的参数，请运行：{ $command }
summary-expectations = 断言
summary-held = 通过
summary-failed = 未通过
summary-expected = 第 { $line } 行：{ $expectation }
summary-unmet = 第 { $line } 行：{ $expectation }，实际为 { $found }
summary-producer = 生产者 { $name }（acks={ $acks }）
summary-sent = 向 { $topic } 发送了 { $count } 条消息
summary-answered = { $sent }：{ $answers }
summary-of = { $count } 条{ $what }
summary-errors = 错误：{ $errors }
summary-duplicated = { $producer } 重复的消息：编号 { $values }
summary-latency = 延迟：P50 { $half }，P95 { $most }，P99 { $nearly-all }，最大 { $all }
summary-consumers = 消费者
summary-position = { $consumer } 在 { $partition } 中位于 { $position }，落后 { $behind } 条
summary-simulated = 模拟了 { $length }（种子 { $seed }）
summary-partitions = 结束时的分区
summary-partitions-at = { $time } 时的分区
summary-leader = leader { $id }
summary-no-leader = 无 leader
summary-leader-epoch = leader epoch { $epoch }
summary-isr = ISR { $ids }
summary-elr = ELR { $ids }
summary-log-end = LEO { $offset }
summary-high-watermark = 高水位 { $offset }
summary-recovering = unclean 选举后恢复中
summary-leaderless = { $length } 没有可用的 leader
summary-stalled = acks=all 的写入停滞 { $length }
summary-writes-stopped = 写入中断 { $length }
summary-partition-group = { $count } 个分区（{ $names }）：{ $state }
summary-all-in-sync = 所有副本已同步
summary-isr-reduced = 部分副本未同步
summary-no-working-leader = 没有可用的 leader
summary-group-lost = { $count } 条消息丢失
summary-group-at-risk = { $count } 条消息有丢失风险
summary-grouped = 时间取每组中的最大值。--all-partitions 会列出每个分区。
summary-other-groups = ……另有 { $count } 个
summary-one-consumer = { $name }：落后 { $behind } 条
summary-consumer-group = { $count } 个消费者（{ $names }）：最多落后 { $behind } 条
summary-group-missed = 最多漏读 { $count } 条消息
summary-reads-stopped = 单个分区的读取最长中断 { $length }
summary-like-it = （另有 { $count } 个同类事件）
summary-more-grouped = ……另有 { $count } 个事件（--all-partitions 会列出每个分区，--json 会列出全部）
summary-metrics = 变化过的指标
summary-many-values = 变化 { $changes } 次，最大 { $most }，结束时为 { $last }
summary-no-value = 无（离线）
summary-timeline = 时间线
summary-cause = （{ $cause }）
summary-more = ……另有 { $count } 个事件（--json 会列出全部）
summary-facts = 事件（编号、时间、节点、内容、起因）

## Consumer groups: the verdict

account-skipped = 消费者组 { $group } 跳过了 { $count } 条消息
account-repeated = 消费者组 { $group } 重复处理了 { $count } 条消息
account-gone = 消费者组 { $group } 处理过的 { $count } 条消息已不存在
account-never-works = 消费者组 { $group } 在这个集群中始终无法工作
account-never-read = 消费者组 { $group } 始终没有开始读取
account-member-failed = 消费者组 { $group } 的消费者 { $member } 因 { $error } 停止读取
account-idle = 消费者组 { $group } 消费停滞 { $length }
account-idle-in = 消费者组 { $group } 在 { $partitions } 消费停滞 { $length }
account-went-back = 消费者组 { $group } 在 { $partition } 的已提交偏移量从 { $from } 退回到 { $to }
account-vanished = 消费者组 { $group } 失去了在 { $partition } 的已提交偏移量（原为 { $from }）
account-stuck = 消费者组 { $group } 的提交都没有成功，持续 { $length }
account-behind = 结束时消费者组 { $group } 落后 { $count } 条消息
account-beyond-end = 消费者组 { $group } 在 { $partition } 的已提交偏移量为 { $committed }，超过了 LEO（{ $end }）
account-more-groups = { $statement }；另有 { $count } 个消费者组也有同类问题

## Consumer groups: what is explained

account-skipped-in = 消费者组 { $group } 跳过了 { $partition } 的 { $count } 条消息：偏移量 { $offsets }
account-repeated-in = 消费者组 { $group } 重复处理了 { $partition } 的 { $count } 条消息：偏移量 { $offsets }
account-gone-in = 消费者组 { $group } 处理过的 { $count } 条消息已不在 { $partition } 中：偏移量 { $offsets }
account-stopped = 消费者组 { $group } 在 { $partition } 消费停滞 { $length }
account-stopped-often = 消费者组 { $group } 在 { $partition } 连续停滞 { $outages } 次，共 { $length }
account-stuck-at = 消费者组 { $group } 在 { $partition } 的已提交偏移量停在 { $offset }，持续 { $length }
account-no-commit = 消费者组 { $group } 已处理过消息，但有 { $length } 在 { $partition } 没有已提交偏移量
account-behind-in = 消费者组 { $group } 在 { $partition } 落后 { $count } 条消息

## Consumer groups: reasons

account-client = { $node }（{ $library }）
account-no-offsets-topic = offsets.topic.replication.factor 为 { $factor }，但只有 { $count } 个 broker。因此 Kafka 不会创建 __consumer_offsets，所有消费者组都没有协调器。
account-no-coordinator = 消费者组从 { $since } 起没有协调器：存放其偏移量的 { $partition } 没有可用的 leader。
account-no-coordinator-until = 消费者组从 { $since } 到 { $until } 没有协调器：存放其偏移量的 { $partition } 没有可用的 leader。
account-one-replica = 这个分区只有一个副本。
account-too-few-to-commit = 存放消费者组偏移量的 { $partition } 只有 { $count } 个同步副本，而 min.insync.replicas 为 { $minimum }。因此偏移量提交和再均衡都无法完成。
account-commits-waited = 协调器把偏移量提交作为消息存入 { $partition }，而它的高水位从 { $since } 到 { $until } 停滞。
account-commits-lost = { $node } 在 { $time } 成为协调器。它的 { $partition } 副本缺少最近的提交，因此已提交偏移量是 { $to }，而不是 { $from }。
account-all-commits-lost = { $node } 在 { $time } 成为协调器。它的 { $partition } 副本中完全没有这些提交。
account-commit-failed = { $node } 在 { $time } 提交偏移量失败：{ $error }。
account-coordinator-lost = { $node } 在 { $time } 没有可用的协调器：{ $error }。
account-session-timed-out = 协调器在 { $key }（{ $timeout }）内没有收到心跳，于 { $time } 把 { $node } 移出消费者组。
account-session-lives = { $node } 停止心跳满 { $key }（{ $timeout }）之前，它的分区不会交给其他成员。
account-missed-rebalance = { $node } 没有在 max.poll.interval.ms（{ $timeout }）内参与再均衡，协调器于 { $time } 把它移出消费者组。
account-poll-timed-out = { $node } 超过 max.poll.interval.ms（{ $timeout }）未调用 poll，于 { $time } 退出消费者组。每次 poll 最多返回 max.poll.records（{ $records }）条消息。
account-rebalancing = 消费者组从 { $since } 起一直在再均衡。
account-rebalanced = 消费者组从 { $since } 到 { $until } 在再均衡。
account-no-member-ran = 消费者组没有正在运行的成员。
account-no-position = 还没有成员确定在这个分区的读取位置。
account-waits-for-commit = { $node } 每次提交偏移量都要等待响应，期间不读取。
account-poll-searches = { $node } 的每次 poll 都把超时时间（{ $timeout }）全部用于寻找协调器，之后最多返回 max.poll.records（{ $records }）条消息。
account-slow-processing = { $node } 处理每条消息需要 { $length }。
account-commits-at-intervals = { $node } 自动提交偏移量，每 auto.commit.interval.ms（{ $interval }）最多一次。
account-commits-after-poll = { $node } 处理完一次 poll 的全部消息后才提交偏移量。
account-commits-on-request = { $node } 只在脚本要求时提交偏移量。
account-commits-first = { $node } 先提交偏移量，再处理消息。
account-commits-in-background = { $node } 用定时器提交偏移量，其中也包括应用还在处理的消息。
account-resumed = { $node } 在 { $time } 从消费者组的已提交偏移量 { $offset } 继续。
account-resumed-below = { $node } 在 { $time } 从消费者组的已提交偏移量 { $offset } 继续，但 { $earlier } 处理到了更后面。
account-resumed-below-itself = { $node } 在 { $time } 从消费者组的已提交偏移量 { $offset } 继续，但它此前已处理到更后面。
account-worked-on = 消费者组已把分区交给 { $successor }，但 { $node } 仍继续处理手中的消息。
account-no-offset = 消费者组没有已提交偏移量，而 auto.offset.reset 为 { $policy }。因此 { $node } 在 { $time } 从偏移量 { $offset } 开始。
account-no-offset-fails = 消费者组没有已提交偏移量，而 auto.offset.reset 为 none。因此 { $node } 无法确定从哪里开始。
account-reset = 日志中没有偏移量 { $from }，而 auto.offset.reset 为 { $policy }。因此 { $node } 在 { $time } 移到偏移量 { $to }。
account-reset-to-start = 日志中没有偏移量 { $from }。因此 { $node } 在 { $time } 移到日志的开头，即偏移量 { $to }；该客户端库总是如此。
account-shorter-log = { $node } 在 { $time } 成为 leader，它的 LEO 只有 { $end }，缺少消费者组读过的消息。
account-not-in-any-log = 仍可能成为 leader 的副本都没有这些消息。
account-without-epoch = 已提交偏移量不带 leader epoch，或客户端库忽略了它，因此 { $node } 无法发现该偏移量之前的日志已经改变。
account-unchecked = { $node } 不核对 leader epoch，因此无法发现其位置之前的日志已经改变。

## Consumer groups: the line of each

account-sums = { $group }（{ $count } 个成员）：{ $sums }
account-sum-processed = 处理 { $count } 条
account-sum-skipped = 跳过 { $count } 条
account-sum-repeated = 重复 { $count } 条
account-sum-gone = { $count } 条已不在日志中
account-sum-idle = 停滞 { $length }
account-sum-stuck = 已提交偏移量停滞 { $length }
account-sum-failed = 因 { $error } 停止
account-sum-lag = 积压 { $count } 条
account-sum-committed-lag = 按已提交偏移量计积压 { $count } 条
account-sum-stuck-in-all = 已提交偏移量共停滞 { $length }
account-sum-no-offset = 没有已提交偏移量
account-in-loop = 消费者组 { $group } 陷入循环：它在 { $partition } 上始终无法提交 { $offset } 之后的偏移量，已从那里重新开始 { $times } 次

## Kafka 的错误：含义，以及客户端的处理

error-log-truncation = 日志已被截断到消费者的位置以下，而消费者没有重置策略。应用程序必须自己决定从哪里继续。
error-unknown-server-error = broker 处理请求时出现意外错误。
error-none = 没有错误。
error-offset-out-of-range = leader 的日志中没有这个偏移量，例如日志被截断之后。消费者按 auto.offset.reset 决定从哪里继续。
error-unknown-topic-or-partition = broker 没有这个分区，或者还不知道它。客户端会刷新元数据并重试。
error-leader-not-available = 分区目前没有 leader。客户端会等待并重试。
error-not-leader-or-follower = 这个 broker 不是该分区的 leader，通常是因为已选出新的 leader。客户端会刷新元数据，改为请求新的 leader。
error-request-timed-out = 没有及时收到响应。写入可能已经成功，因此如果生产者不是幂等的，重试可能会写入两次。
error-stale-controller-epoch = 请求来自已被取代的控制器。
error-network-exception = 收到响应之前连接中断。写入可能已经成功。
error-not-enough-replicas = 同步副本少于 min.insync.replicas，因此 leader 拒绝 acks=all 的写入。什么也没有写入。除非 retries 为 0，生产者会重试。
error-not-enough-replicas-after-append = leader 已写入消息，但随后同步副本少于 min.insync.replicas。消息可能保留下来，因此如果生产者不是幂等的，重试可能会写入两次。
error-invalid-required-acks = acks 只能是 0、1 或 all。
error-invalid-partitions = 分区数不被允许。
error-invalid-replication-factor = 可用的 broker 少于主题需要的副本数。
error-invalid-replica-assignment = 副本分配中有不存在的 broker，或者同一个 broker 出现了两次。
error-invalid-config = 某个参数的值不被允许。
error-not-controller = 这个 broker 已不是控制器。发送方会寻找新的控制器。
error-invalid-request = 请求自相矛盾，或与集群的状态不符。
error-out-of-order-sequence-number = leader 缺少这个幂等生产者先前发送的消息，通常是因为它们已丢失。再往后写，序号就会断档，因此 leader 拒绝写入。
error-duplicate-sequence-number = leader 已有这个幂等生产者的这些消息。生产者视为写入成功。
error-invalid-producer-epoch = 生产者的 epoch 已过时：有更新的实例接替了它，或者它的事务已超时。
error-operation-not-attempted = 同一请求的另一部分失败，因此这一部分没有执行。
error-kafka-storage-error = 存放这个副本的磁盘已损坏。客户端会刷新元数据，转到新的 leader。
error-unknown-producer-id = leader 已没有这个幂等生产者的任何消息。
error-fenced-leader-epoch = 已进行过选举，而发送方还不知道。它会刷新元数据并重试。
error-unknown-leader-epoch = 发送方知道一次选举，而 broker 还不知道。它会重试。
error-stale-broker-epoch = broker 发送请求之后又重新注册过。
error-offset-not-available = 新 leader 还不知道哪些消息已提交。消费者会重试。
error-preferred-leader-not-available = 首选 leader 未同步或没有运行，因此不能当选。
error-eligible-leaders-not-available = 没有正在运行的副本可以当选 leader。
error-election-not-needed = 分区的 leader 已经是所要求的那个。
error-no-reassignment-in-progress = 没有可以取消的重分配。
error-invalid-update-version = leader 读取状态之后分区又有变化。leader 会重新提议修改 ISR。
error-unknown-topic-id = broker 还不知道这个主题，或者主题已被删除。
error-duplicate-broker-registration = 这个 broker id 仍处于已注册状态，因为上一个进程的会话还没有超时。broker 会一直重试。
error-broker-id-not-registered = 控制器不认识这个 broker，它必须重新注册。
error-ineligible-replica = leader 想加入 ISR 的副本已被隔离或正在关闭。它稍后会重试。
error-new-leader-elected = 这次变更使另一个 broker 成为 leader，发送方不再是 leader。
error-producer-crashed = 生产者在消息得到响应之前崩溃。缓冲区中的消息已不存在；已发出的消息可能在日志中。
error-no-offset-for-partition = 消费者组没有已提交偏移量，消费者也没有重置策略。应用必须自己决定从哪里开始。
error-coordinator-load-in-progress = 新的协调器还在读取 __consumer_offsets 的分区。消费者会重试。
error-coordinator-not-available = 消费者组所在的 __consumer_offsets 分区没有 leader，或同步副本太少。消费者会重新查找协调器。
error-not-coordinator = 该 broker 不再是消费者组所在 __consumer_offsets 分区的 leader。消费者会重新查找协调器。
error-illegal-generation = 消费者组已在没有该成员的情况下完成再均衡。它会交出分区并重新加入。
error-unknown-member-id = 该消费者已不是组内成员，例如因为超时。它会交出分区并重新加入。
error-rebalance-in-progress = 消费者组正在再均衡。成员会在下一次 poll 时重新加入。
error-fenced-member-epoch = 该成员声称拥有的分区已被协调器分给其他成员。它会交出分区并重新加入。
error-stale-member-epoch = 该成员为已不归自己的分区提交偏移量。提交失败。
error-group-id-not-found = 协调器已经没有这个消费者组。使用 consumer 协议的成员会失败，并且不再加入。
error-no-transaction = 应用在事务之外发送了消息。Java 生产者会抛出 IllegalStateException。
error-transaction-aborted = 消息还没有发出，它所在的事务就已中止。
error-invalid-txn-state = 请求与事务的状态不符，例如在超时之后提交。这样提交之后，生产者无法继续。
error-invalid-producer-id-mapping = 协调器不认识该事务 id 下的这个生产者 id。生产者无法继续。
error-concurrent-transactions = 上一个事务还缺少标记。生产者会重试。
error-transaction-coordinator-fenced = 更新的协调器已经为这个生产者写过标记，因此旧协调器的标记被拒绝。
error-unstable-offset-commit = 一个未结束的事务带有这个消费者组的偏移量。成员会反复询问，直到该事务结束。
error-producer-fenced = 另一个生产者接管了该事务 id，或事务已经超时。这个生产者无法继续。

## Guarantees of Kafka: names

guarantee-i1-name = 每个 epoch 一个 leader
guarantee-i2-name = epoch 只增不减
guarantee-i3-name = 日志中 epoch 有序
guarantee-i4-name = 日志匹配
guarantee-i5-name = 副本一致
guarantee-i6-name = 高水位有界
guarantee-i7-name = 高水位不回退
guarantee-i8-name = leader 完整性
guarantee-i9-name = 候选者完整性
guarantee-i10-name = 全 ISR 确认
guarantee-i11-name = acks=all 持久性
guarantee-i12-name = acks=0 或 acks=1 的持久性
guarantee-i13-name = 失败即不存在
guarantee-i14-name = 只读已提交
guarantee-i15-name = 读后不变
guarantee-i16-name = leader 与 ISR 有效
guarantee-i17-name = ELR 与 ISR 不相交
guarantee-i18-name = 最小 ISR
guarantee-i19-name = 等待所有候选副本
guarantee-i20-name = ISR 提议唯一
guarantee-i21-name = 按 epoch 核对写入
guarantee-i22-name = 幂等性
guarantee-i23-name = leader 可用性
guarantee-i24-name = 全 ISR 提交
guarantee-i25-name = 控制器的多数派

## Guarantees of Kafka: what they say

guarantee-i1 = 每个 leader epoch 只有一个 leader
guarantee-i2 = epoch 不倒退
guarantee-i3 = 日志中的 epoch 不减小
guarantee-i4 = 偏移量与 epoch 相同的消息内容相同
guarantee-i5 = 各副本在自己的高水位以下一致
guarantee-i6 = 高水位在日志之内
guarantee-i7 = leader 的高水位不下降
guarantee-i8 = 当选的 leader 有全部已提交的消息
guarantee-i9 = 有资格当选的副本有全部已提交的消息
guarantee-i10 = 所有同步副本都有消息之后，acks=all 才得到确认
guarantee-i11 = 以 acks=all 确认的消息不会丢失
guarantee-i12 = 以 acks=0 或 acks=1 确认的消息不会丢失
guarantee-i13 = 写入失败的消息不在日志中
guarantee-i14 = 消费者只读到高水位以下
guarantee-i15 = 消费者读过的消息不会丢失
guarantee-i16 = leader 与 ISR 都是活跃 broker 上已分配的副本
guarantee-i17 = ELR 只含不在 ISR 中的副本
guarantee-i18 = 低于 min.insync.replicas 时没有消息被提交
guarantee-i19 = leader 等待所有可能取代它的副本
guarantee-i20 = leader 一次只提议一个 ISR 变更
guarantee-i21 = follower 只在 leader 的 epoch 内写入
guarantee-i22 = 幂等生产者的消息恰好一次且有序
guarantee-i23 = 有可以当选的副本时一定选出 leader
guarantee-i24 = ISR 的每个成员都有了，消息才算已提交
guarantee-i25 = 多个控制器中，每个 epoch 只有一个是活动控制器，它拥有所有已提交的元数据
guarantee-i26 = 已确认的偏移量提交不会丢失
guarantee-i27 = 处理之后才提交的消费者组不会跳过消息
guarantee-i28-name = 事务的原子性
guarantee-i28 = 已提交的事务整体可见，已中止的事务永不可见
guarantee-i29-name = 恰好一次
guarantee-i29 = 偏移量与输出在同一个事务中提交时，每条输入在输出中恰好出现一次

## Transactions, outputs and order

txn-hidden = 生产者 { $name } 有 { $count } 条已提交的消息被中止标记隐藏
txn-exposed = 生产者 { $name } 没有提交的 { $count } 条消息被当作已提交而可见
txn-hanging = 生产者 { $name } 的事务悬挂，涉及 { $count } 条消息
txn-aborted = 生产者 { $name } 有 { $count } 条已确认的消息随事务一起中止
txn-read-aborted = 使用 read_uncommitted 的消费者读到了生产者 { $name } 的 { $count } 条已中止的消息
txn-reordered = 生产者 { $name } 有 { $count } 条消息在日志中排在更晚的消息之后
txn-unwritten = 消费者组 { $name } 的输出缺少 { $count } 条已处理的输入
txn-written-again = 消费者组 { $name } 有 { $count } 条输入在输出中出现不止一次
txn-out-of-order = 消费者组 { $name } 有 { $count } 条消息在更晚的消息之后才处理
txn-stopped = 生产者 { $name } 遇到致命错误并停止
txn-stopped-with = 生产者 { $name } 收到 { $error } 并停止
txn-exactly-once = 消费者组 { $name } 把 { $count } 条输入各写入输出恰好一次
txn-although = { $said }，尽管其中 { $count } 条被重复处理
txn-within = { $partition }：{ $said }
txn-sum = 事务：{ $begun } 个中 { $committed } 个已提交
txn-sum-output = 输出中有 { $written } 条（{ $again } 条重复，{ $missing } 条缺少）
txn-no-topic = 集群的 broker 少于 transaction.state.log.replication.factor，因此 Kafka 不会创建 __transaction_state，事务都无法开始。
txn-no-coordinator = 从 { $time } 起，{ $partition } 无法写入，协调器既不能开始也不能结束事务。
txn-state-lost = { $node } 在 { $time } 成为协调器，但缺少 { $partition } 最新的消息。
txn-awaits-markers = 事务在 { $time } 已经决定，但仍有分区缺少标记。在此之前，下一个事务无法开始。
txn-marker-lost = { $node } 在 { $time } 成为 leader，它有该事务的消息，却没有它的标记。
txn-no-marker-comes = 在协调器看来这个事务并未打开，所以不会超时，也不会再有标记。
txn-next-committed = 该生产者在这个分区的下一个标记是提交，它也决定了这些消息。
txn-next-aborted = 该生产者在这个分区的下一个标记是中止，它也决定了这些消息。
txn-late-commit = { $time }，较早事务的一个迟到的提交到达协调器。两个事务的生产者 epoch 相同，于是它提交了这一个。
txn-late-abort = { $time }，较早事务的一个迟到的中止到达协调器。两个事务的生产者 epoch 相同，于是它中止了这一个。
txn-late-write = leader 在 { $time } 追加了这些消息，此时它们的事务已经结束。
txn-timed-out = 事务打开的时间超过了 transaction.timeout.ms（{ $timeout }），协调器在 { $time } 将它中止。这会提升生产者的 epoch，该事务之后的写入和提交都会被拒绝。
txn-taken-over = { $time }，另一个进程申请了同一个 transactional.id。这会中止未结束的事务，并隔离旧的生产者。
txn-failed = { $node } 在 { $time } 收到 { $error }，事务无法继续。
txn-open = 偏移量 { $offset } 处有一个未结束的事务，read_committed 读到那里就停下。消费者自己报告的积压为 0。
txn-reads-uncommitted = 使用 isolation.level=read_uncommitted 时，无论事务结果如何，消费者都会读到每条消息。
txn-no-rewind = 一个事务在 { $time } 中止。中止不会让消费者回退，应用也没有回退，于是下一次提交越过了那些输入。
txn-offsets-apart = 该消费者组分两步写入输出和提交偏移量，因此可能只有一步成功。
txn-overtaken = { $time }，{ $node } 不得不重发一个批次，而更晚的批次先进入了日志。没有幂等性，又有最多 { $count } 个在途请求，顺序就没有保障。
txn-ev-passed-over = { $node } 越过 { $partition } 中的标记或已中止的消息，到达偏移量 { $offset }
txn-ev-loaded = { $node } 加载 { $partition }，并协调其中的事务
txn-ev-changed = 事务 id { $id } 进入 { $state }，生产者 epoch 为 { $epoch }
txn-ev-timed-out = { $node } 中止 { $id } 已超时的事务
txn-ev-fenced = 另一个生产者接管，{ $node } 中止 { $id } 的事务
txn-ev-initialized = { $node } 获得生产者 epoch { $epoch }，可以开始事务
txn-ev-began = { $node } 打开一个事务
txn-ev-committed = { $node } 的提交成功
txn-ev-aborted = { $node } 已中止事务
txn-ev-not-committed = { $node } 的事务没有提交就结束了
txn-ev-unknown = { $node } 无从得知提交是否成功
txn-ev-fatal = { $node } 收到 { $error }，无法继续
txn-ev-failed = { $node } 收到 { $error }，必须中止事务

## Charts: actions

chart-crash = { $node } 崩溃
chart-power-loss = { $node } 断电
chart-stop = { $node } 关闭
chart-commit = { $node } 提交偏移量
chart-begin-transaction = { $node } 开始事务
chart-commit-transaction = { $node } 提交事务
chart-abort-transaction = { $node } 中止事务
chart-start = { $node } 启动
chart-restart = { $node } 重启
chart-pause = { $node } 暂停
chart-resume = { $node } 恢复
chart-wipe = { $node } 的磁盘被清空
chart-delete-shutdown-file = { $node } 丢失 clean-shutdown 文件
chart-lose-tail = { $node } 丢失一个日志的末尾
chart-fail = { $node } 的磁盘 { $dir } 故障
chart-replace = { $node } 的磁盘 { $dir } 被更换
chart-cut = { $link } 的链路中断
chart-heal = { $link } 的链路恢复
chart-heal-all = 所有链路恢复
chart-slow = { $link } 的链路变慢（{ $latency }）
chart-slow-disk = { $node } 的磁盘变慢（{ $latency }）
chart-usual-disk = { $node } 的磁盘恢复
chart-fill-disk = { $node } 的磁盘被写满
chart-free-disk = { $node } 的磁盘腾出了空间
chart-slow-broker = { $node } 变慢（×{ $factor }）
chart-usual-pace = { $node } 恢复
chart-elect-preferred = 请求首选 leader 选举
chart-elect-unclean = 请求 unclean 选举
chart-set = 设置 { $setting }
chart-produce = { $producer } 写入 { $count } 条消息
chart-rate = { $producer } 改为每秒 { $rate } 条
chart-reassign = { $partition } 重分配
chart-create = 创建主题 { $topic }
chart-controller = 控制器
chart-everyone = 全部
chart-default = 默认
chart-named-brokers = broker { $ids }
chart-named-racks = 机架 { $names }
chart-happens-at = { $time }：{ $what }。
chart-and-more = { $what }，另有 { $count } 项
chart-says = { $name }：{ $text }
chart-listed = { $one }，{ $other }
chart-during = { $what }（{ $start } – { $end }）

## Charts: panels

chart-active-controller = 活动控制器
chart-election = 选举
chart-leaders = 各分区的 leader
chart-leaders-note = 浅色：非首选 leader
chart-leaders-more = 另有 { $count } 个分区未显示
chart-leader-count = 各 broker 领导的分区数
chart-replicas = { $partition } 的副本
chart-isr = 同步副本（ISR）
chart-offsets = 偏移量
chart-producers = 生产者，条/秒
chart-producers-more = 另有 { $count } 个未显示
chart-brokers = { $count } 个 broker
chart-broker = broker { $id }
chart-epoch = epoch { $epoch }

## Charts: states of a replica

chart-leader = leader
chart-in-sync = 在 ISR 中|ISR
chart-out-of-sync = 不在 ISR 中
chart-catching-up = 追赶中
chart-down-leader = 离线，仍是 leader|离线
chart-down-in-sync = 离线，仍在 ISR 中|离线
chart-down = 离线
chart-paused-leader = 暂停，仍是 leader|暂停
chart-paused-in-sync = 暂停，仍在 ISR 中|暂停
chart-paused = 暂停
chart-starting-in-sync = 启动中，仍在 ISR 中|启动中
chart-starting = 启动中
chart-stopping = 关闭中
chart-fenced = 被隔离（fenced）|被隔离
chart-unregistered = 未注册
chart-offline = 磁盘故障
chart-disk-full = 磁盘已满
chart-recovers = 恢复 { $size }|恢复中
chart-throttled = 限流 { $rate }/s|限流
chart-mixed = { $count } 次变化|×{ $count }

## Charts: ISR

chart-min-isr = min.insync.replicas
chart-below-min = 低于 min.insync.replicas：acks=all 无法写入
chart-below-min-short = acks=all 无法写入
chart-no-leader = 无 leader

## Charts: offsets

chart-high-watermark = 高水位
chart-log-end = broker { $id } 的 LEO
chart-position = { $consumer } 的消费位置
chart-uncommitted = 未提交
chart-truncated = 截断 { $count } 条
chart-records = 条
chart-committed = 已提交（高水位）
chart-committed-short = 已提交
chart-leader-log-end = leader 的 LEO
chart-read-by = { $consumer } 已读取
chart-not-yet-committed = 尚未提交
chart-up-to = 最多 { $count } 条
chart-only = 仅 { $brokers }
chart-mark-lost = 丢失 { $count } 条
chart-mark-at-risk = { $count } 条有风险
chart-mark-refused = { $count } 条被拒绝
chart-mark-timed-out = { $count } 条超时
chart-named-controller = 控制器 { $id }
chart-no-controller = 没有活跃的控制器，选不出 leader|没有活跃的控制器|无
chart-named-producer = 生产者 { $name }
chart-named-consumer = 消费者 { $name }
chart-log-end-short = LEO
chart-no-writes = { $length } 无法写入
chart-no-reads = { $length } 无法读取
chart-no-writes-often = 写入中断 { $count } 次，共 { $length }
chart-no-reads-often = 读取中断 { $count } 次，共 { $length }
chart-overview = 各分区（最严重的在前）
chart-rack = 机架 { $name }
chart-rack-partly = { $state }：{ $count } 个，共 { $all } 个
chart-partitions = { $count } 个分区
chart-row-of = { $partition } 和另外 { $count } 个分区
chart-health-for = { $health } { $length }
chart-other-partitions = 其余 { $count } 个
chart-health-lost = 消息丢失
chart-health-no-leader = 无可用 leader
chart-health-stalled = 复制停滞
chart-health-stuck = 高水位停滞
chart-health-waits = 生产者等待
chart-health-reduced = ISR 缩小
chart-health-well = 正常

## Charts: consumer groups and retention

chart-committed-records = 已提交的消息（高水位）
chart-records-not-committed = 尚未提交的消息
chart-groups = 消费者组
chart-groups-note = 协调器，以及负责该分区的成员
chart-groups-more = 另有 { $count } 个未显示
chart-group = 消费者组 { $name }
chart-group-offset = { $group } 提交的偏移量
chart-offset-short = { $group } 的偏移量
chart-offset-and-lag = 已提交偏移量 { $offset }，积压 { $lag }
chart-no-offset = 没有已提交偏移量
chart-lag-of = { $group } 的积压
chart-mark-skipped = 跳过 { $count } 条
chart-mark-repeated = 重复处理 { $count } 条
chart-coordinator = 协调器在 broker { $id }
chart-coordinator-away = 无协调器，broker { $id } 没有响应
chart-no-coordinator = 无协调器
chart-offset-commits-stall = 无法提交偏移量
chart-member = 成员 { $name }
chart-member-at = 成员 { $name } 位于 { $offset }
chart-no-member = 无成员
chart-rebalance = 再均衡
chart-log-start = 日志起始偏移量
chart-deleted = 已按保留策略删除
chart-last-stable = 最后稳定偏移量
chart-stable-short = 稳定
chart-undecided = 被未结束的事务挡住
chart-mark-aborted = { $count } 条已中止
chart-mark-hanging = { $count } 条悬挂
chart-mark-exposed = { $count } 条未提交却可见
chart-mark-unwritten = { $count } 条不在输出中
chart-mark-reordered = { $count } 条乱序

## Charts: producers

chart-acknowledged = 已确认
chart-acknowledged-short = 确认
chart-refused = 被拒绝
chart-refused-short = 拒绝
chart-waiting = 无响应

## Charts: messages between nodes

chart-messages = { $partition }：节点之间的请求与响应
chart-messages-note = 淡色：例行请求；虚线：滞留或丢失
chart-messages-count = { $count } 个请求与响应，滞留 { $held } 个，丢失 { $lost } 个。
chart-sent-taken = { $message }：{ $from } → { $to }，{ $sent } 发出，{ $ended } 收到
chart-sent-lost = { $message }：{ $from } → { $to }，{ $sent } 发出，{ $ended } 丢失
chart-sent-waits = { $message }：{ $from } → { $to }，{ $sent } 发出，尚未收到
chart-held-back = 自 { $time } 起滞留
chart-admin = 管理员
chart-leads = 成为 leader，epoch { $epoch }
chart-follows = 成为 follower，epoch { $epoch }
chart-shrinks = 提议移出 ISR：{ $replica }
chart-expands = 提议加入 ISR：{ $replica }
chart-cut-to = 日志截断到 { $offset }
chart-power-took = 丢失 { $count } 条消息
chart-log-loaded = 已加载日志，LEO { $end }
chart-diverges = 日志从 { $offset } 开始不一致
chart-is-fenced = 隔离 { $broker }
chart-is-unfenced = 解除隔离 { $broker }
chart-session-over = { $broker } 的会话超时
chart-registers = 注册 { $broker }
chart-lost-peer = 与 { $node } 断开
chart-gave-up-on = { $node } 未响应
chart-serves = 开始服务
chart-process-up = 启动
chart-process-down = 离线

## Charts: schemes side by side

chart-compared = { $partition }：同样的故障下，累计确认的消息
chart-latency = 延迟
chart-acked-of = 确认 { $acknowledged }/{ $produced }
chart-lost = 丢失 { $count }
chart-stalled = 停滞 { $length }

## Charts: sentences for those who cannot see the picture

chart-title = { $partition }：副本与偏移量随时间的变化
chart-nothing = 暂无内容
chart-desc-scheme = { $name }：{ $records }；P50 { $p50 }，P99 { $p99 }。
chart-desc-range = 从 { $start } 到 { $end }。
chart-desc-leader = { $time }：leader { $leader }，epoch { $epoch }，ISR [{ $isr }]。
chart-desc-leader-alone = { $time }：leader { $leader }，ISR [{ $isr }]。
chart-desc-none = 无
chart-desc-more = 另有 { $count } 次变化。
chart-desc-mark = { $what }。
chart-desc-high-watermark = 结束时高水位：{ $offset }。
chart-desc-log-start = 结束时日志起始偏移量：{ $offset }。
chart-desc-at-end = 结束时，{ $what }。
chart-desc-producer = 生产者 { $producer }：{ $acknowledged } 条已确认，{ $refused } 条被拒绝。

## Legend of the charts

legend-replicas-heading = 副本
legend-leader = 处理写入和读取
legend-in-sync = 跟得上 leader 的 follower
legend-catching-up = 不在 ISR 中，正在复制缺少的消息
legend-out-of-sync = 也叫 OSR，日志没有增长
legend-down-leader = 控制器尚未发现，所以无法写入
legend-down-in-sync = 控制器尚未发现，所以 acks=all 需要等待
legend-down = broker 进程没有运行
legend-paused-leader = 进程暂停，例如长时间的垃圾回收：无法写入
legend-paused-in-sync = 进程暂停：acks=all 需要等待
legend-paused = 进程暂停，不在 ISR 中
legend-starting-in-sync = 正在读取日志，尚未提供服务；acks=all 需要等待
legend-starting = 正在读取日志，尚未提供服务
legend-stopping = 移交各分区的 leader 后退出
legend-fenced = 正在运行，但控制器不让它进入任何 ISR
legend-unregistered = 正在运行，但 ZooKeeper 会话已结束
legend-offline = broker 正在运行，但没有这个副本
legend-mixed = 变化太密，无法逐一画出，只显示次数
legend-actions-heading = 故障与其他操作
legend-crash = broker 或客户端崩溃或断电
legend-pause = broker 或客户端暂停
legend-cut = 链路切断
legend-slow = 链路、磁盘或 broker 变慢
legend-disk-fails = 磁盘故障或被清空
legend-start = broker 或客户端启动或恢复
legend-heal = 链路恢复
legend-disk-replaced = 换上一块空磁盘
legend-stop = 要求 broker 或客户端关闭
legend-elect = 发起选举
legend-change = 参数、主题或副本分配变更
legend-client = 对生产者或消费者的操作
legend-several = 同时有多项，颜色取最严重的一项
legend-lines-heading = 贯穿各图的线
legend-fault-line = 故障
legend-action-line = 其他操作
legend-isr-heading = 同步副本（ISR）
legend-isr-line = 同步副本的数量；方括号内是各 broker
legend-min-isr = min.insync.replicas
legend-below-min = 少于 min.insync.replicas：acks=all 写入失败，生产者会重试
legend-offsets-heading = 偏移量
legend-high-watermark = 高水位（HW）：低于它的消息都已提交
legend-log-end = follower 的日志末端，只在与 leader 不同时画出
legend-log-end-down = broker 离线期间的日志末端
legend-uncommitted = 已写入 leader 的日志，未提交
legend-removed = 从日志中消失的消息：被截断，或因断电、磁盘故障丢失
legend-position = 消费者的下一个读取位置
legend-position-other = 另一个消费者
legend-committed = 已提交的消息，上沿是高水位（HW）
legend-leader-log-end = leader 的日志末端（LEO），颜色与 broker 相同
legend-lost = 已确认却丢失的消息
legend-magnifier = 少量丢失的放大图：写入这些消息时各副本的日志末端（LEO）
legend-ghost = 之前那次运行中的同一条线
legend-ghost-loss = 之前那次运行丢失的消息
legend-parting = 两次运行从这里起不同
legend-at-risk = 运行结束时仍有丢失风险的已确认消息
legend-failed = 被拒绝或超时的消息，以及持续的时间。
legend-controllers-heading = 控制器
legend-active-controller = 活跃的控制器，负责选举 leader 和变更 ISR。
legend-no-controller = 没有活跃的控制器：所有 leader 和 ISR 都保持不变。
legend-outage = 客户端想写入或读取，但都没有成功
legend-log-start = 日志起始偏移量：更早的消息已按保留策略删除
legend-last-stable = 最后稳定偏移量：它之前的事务都已结束，read_committed 读到这里为止
legend-undecided = 已复制的消息，在等待一个未结束的事务
legend-aborted = 已中止事务的消息：它们留在日志中，read_committed 会跳过它们
legend-misdecided = 永远等不到标记的消息，或未经提交却可见的消息
legend-reordered = 在更晚的消息之后才存储或处理的消息
legend-groups-heading = 消费者组
legend-group-offset = 消费者组的已提交偏移量，重启后从这里继续；情况最差的组用彩色
legend-group-position = 该组成员要处理的下一条消息
legend-lag = 该组的积压（lag）：从已提交偏移量到高水位
legend-other-group-offset = 另一个消费者组的已提交偏移量
legend-other-group-position = 那个消费者组的成员的消费位置
legend-skipped = 消费者组没有处理就跳过的消息
legend-repeated = 消费者组重复处理的消息
legend-coordinator = 消费者组的协调器，颜色与 broker 相同：它保存已提交偏移量
legend-coordinator-stalled = 协调器在运行，但它在 __consumer_offsets 中的分区高水位停滞
legend-no-coordinator = 没有可用的协调器：消费者组无法提交偏移量，也无法再均衡
legend-member = 负责该分区的成员
legend-rebalance = 再均衡：消费者组重新分配分区
legend-health-no-leader = 没有 leader，或 leader 离线、暂停
legend-health-stalled = 高水位停滞，或同步副本太少
legend-health-waits = 分区可用，但生产者的写入没有成功
legend-health-reduced = 可以写入，但有副本未同步
legend-health-well = 所有副本都已同步
legend-rack-down = 机架中有 broker 离线、暂停或被隔离
legend-overview-heading = 总览：每行显示其中最严重的分区状态
legend-chosen = 下方图表所示分区所在的行
legend-producers-heading = 生产者
legend-acknowledged = 已确认的消息
legend-refused = 被拒绝或超时后放弃的消息
legend-overflow = 数量超出柱形的高度
legend-waiting = 消息在等待响应
legend-partitions-heading = 多个分区
legend-preferred = leader 就是首选 leader
legend-other = leader 不是首选 leader
legend-no-leader = 无 leader
legend-leader-count = broker 领导的分区数
legend-messages-heading = 请求与响应，其他复制方案
legend-message = 请求或响应，从发送方到接收方；@101 表示偏移量 101，e0 表示 epoch 0
legend-message-key = 改变 leader 或 ISR
legend-message-faint = 例行请求，例如心跳
legend-message-held = 因链路切断或进程暂停而滞留
legend-message-lost = 丢失：无人收到
legend-deed = 节点的动作
legend-grave-deed = 错误或丢失
legend-total = 累计确认的消息
legend-median = 延迟：P50
legend-tail = 延迟：P99

## Moving records

flow-producer = 生产者 { $name }
flow-producers = { $count } 个生产者
flow-no-producer = 没有生产者
flow-consumer = 消费者 { $name }
flow-consumers = { $count } 个消费者
flow-acknowledged = 已确认 { $count } 条
flow-waiting = { $count } 条等待响应
flow-refused = { $count } 条被拒绝
flow-all-partitions = （所有分区合计）
flow-position = 偏移量 { $offset }
flow-behind = 落后 { $count } 条
flow-lost = 丢失 { $count } 条
flow-log-end = LEO { $offset }
flow-unassigned = 不是副本
flow-no-controller = 到控制器的链路中断
flow-no-zookeeper = 到 ZooKeeper 的链路中断
flow-committed = 已提交 { $offset } 条（高水位）
flow-uncommitted = 浅色：尚未提交
flow-unit = 每格 { $count } 条消息
flow-at = { $time }：{ $what }
flow-elected = broker { $id } 当选 leader
flow-left = { $brokers } 离开 ISR
flow-joined = { $brokers } 加入 ISR
flow-records-lost = 已确认的消息丢失
flow-slower = 慢放 1/{ $factor }
flow-slowed = 已放慢
flow-faster = 快进 { $factor }×
flow-step-send = 生产者发送一条消息
flow-step-copy = follower 拉取这条消息
flow-step-confirm = follower 再次拉取，表明已写入这条消息
flow-step-commit = 高水位越过这条消息|高水位越过它
flow-step-acknowledge = leader 确认这条消息|leader 确认它
flow-step-refuse = broker 拒绝这条消息
flow-step-read = 消费者读取这条消息|消费者读取它
flow-said = { $name }：{ $text }。
flow-committed-said = 高水位：{ $offset }。
flow-cut = { $one } 与 { $other } 之间的链路已切断。
flow-lost-so-far = 目前丢失的消息：{ $count } 条。
flow-link = 链路 { $one } ↔ { $other }
flow-new-group = 添加消费者组
flow-the-leader = leader
flow-the-controller = 控制器
flow-more-producers = 另有 { $count } 个
flow-more-readers = 另有 { $count } 个在读取
flow-waiting-for = { $count } 条已等待 { $time }|{ $count } 条等待中
flow-failed = { $count } 条写入失败
flow-no-writes = 已 { $time } 无法写入|{ $time } 无法写入
flow-stalled = 已停滞 { $time }
flow-outages = 中断 { $count } 次，{ $time }
flow-cut-off = 到 { $node } 的链路中断|链路中断
flow-slow-link = 到 { $node } 的链路：{ $speed }|链路：{ $speed }
flow-slow-disk = 磁盘慢：每次写入 { $time }|磁盘：{ $time }
flow-disk-use = 磁盘已用 { $share }%|磁盘 { $share }%
flow-recovery = 恢复 { $size }：还需 { $time }|恢复：{ $time }
flow-slow-broker = 慢 { $factor } 倍
flow-session = 会话 { $time } 后超时|会话：{ $time }
flow-session-over = 会话已超时
flow-lag = 最多还可落后 { $time }|还可落后 { $time }
flow-lag-over = 落后太久
flow-one-copy = { $count } 条已确认，只有这一份|{ $count } 条仅此一份
flow-zombie = 仍自认为是 leader
flow-unclean = unclean 选举
flow-too-few = ISR 只有 { $size } 个，acks=all 需要 { $minimum } 个|ISR { $size } < 下限 { $minimum }
flow-waits-for = 要等 { $brokers } 才能提交|等待 { $brokers }
flow-committed-short = 已提交 { $offset } 条
flow-log-ends = LEO
flow-without-replica = 没有副本：
flow-with-controllers = 含控制器 { $ids }
flow-controllers = 控制器
flow-elects = 负责选举 leader
flow-no-elections = 无法选举 leader
flow-no-active = 没有活跃的控制器
flow-controller-in = 控制器是 broker { $id }
flow-majority = { $all } 个中 { $up } 个在线，过半
flow-no-majority = { $all } 个中 { $up } 个在线，不过半|不过半
flow-no-heartbeat = 收不到 { $brokers } 的心跳|{ $brokers } 无心跳
flow-offsets = 位置 { $position }，已提交 { $committed }
flow-offset-beyond = 已提交偏移量超出末尾
flow-member-session = { $name } 的会话 { $time } 后超时|会话 { $time } 后超时
flow-coordinator = 协调器：broker { $id }
flow-coordinator-away = 协调器 { $id } 无响应
flow-misread = 跳过 { $skipped } 条，重复 { $repeated } 条
flow-stable = 高水位 { $offset }，稳定 { $stable }
flow-stable-said = 最后稳定偏移量：{ $offset }。
flow-transaction-open = 事务进行中
flow-transaction-committed = 事务已提交
flow-transaction-aborted = 事务已中止
flow-transaction-failed = 未能提交|事务失败
flow-commit-lacks-marker = 已提交，缺少标记|缺少标记
flow-abort-lacks-marker = 已中止，缺少标记|缺少标记
flow-waits-at = 被挡在偏移量 { $offset }|被事务挡住
flow-waits-for-ever = { $offset } 处的事务悬挂|事务悬挂
flow-session-ended = { $node } 的会话超时
flow-activated = 控制器 { $id } 成为活跃控制器
flow-controls = broker { $id } 成为控制器
flow-elected-uncleanly = unclean 选举：未同步的 broker { $id } 成为 leader
flow-lagged = { $brokers } 落后太久，离开 ISR
flow-truncated = { $node } 截断 { $count } 条消息
flow-refuses = broker { $id } 拒绝写入：{ $error }
flow-poll-timed-out = { $node } 未及时 poll，离开了消费者组
flow-commit-failed = { $node } 提交失败：{ $error }
flow-skipped = 消费者组 { $group } 跳过 { $count } 条：{ $cause }
flow-skip-replaced = 它在这些偏移量读过别的消息
flow-skip-retention = 保留策略已将其删除
flow-skip-no-commit = 它没有已提交偏移量
flow-skip-early = 它先提交、后处理
flow-repeats = 消费者组 { $group } 回到偏移量 { $offset }，重复处理 { $count } 条
flow-writes-to = 写入 { $partition }
flow-no-epoch = 提交时不带 leader epoch|不提交 epoch
flow-reset = { $node } 发现自己的偏移量与日志不符，改从 { $offset } 继续
flow-whole = 整个集群
flow-send-one = 发 1 条
flow-add = 添加
flow-records-of = { $broker } 的消息
flow-record = { $producer } 的消息 { $number }
flow-marker = 偏移量 { $offset } 处的事务标记
flow-state-record = 偏移量 { $offset } 处的消息
flow-one-of = { $record }（同批共 { $count } 条）
flow-sends = { $producer } 把 { $record } 发给 { $broker }。
flow-appends = { $broker } 把 { $record } 写入日志。
flow-fetches = { $follower } 从 { $leader } 拉取 { $record }。
flow-confirms = { $follower } 再次拉取，以此告诉 { $leader }：它已有 { $record }。
flow-commits = 高水位推进到 { $offset }，{ $record } 已提交。
flow-acknowledges = { $broker } 确认 { $record }。
flow-answers-error = { $broker } 向 { $producer } 返回错误。
flow-reads = { $consumer } 从 { $broker } 读取 { $record }。
flow-held = { $what } 但这次传输没有送达。
flow-no-later-step = 此后没有消息再移动。请点“发 1 条”或“继续运行”。
flow-no-earlier-step = 此前没有消息移动。
flow-last-digits = 末 { $count } 位
flow-written-again = 重试使消息被再次写入
flow-written-late = 消息排到了更晚发送的消息之后
flow-duplicates = 重复 { $count } 条
flow-out-of-order = 乱序 { $count } 条
flow-eligible = 仍可当选 leader|可当选
flow-being-added = 正在迁入
flow-being-removed = 正在迁出
flow-registered = ISR [{ $isr }]，leader epoch { $epoch }|ISR [{ $isr }]
flow-grid-broker = broker
flow-grid-leads = leader 数
flow-grid-clients = 写入 → 读取
flow-grid-moving = 迁移中
flow-grid-out = 未同步
flow-grid-waits = 无法写入
flow-grid-folded = { $topic } ×{ $count }
flow-leads = 是 { $count } 个分区的 leader
flow-no-working-leader = 没有可用的 leader|leader 不可用
flow-with-detail = { $what }（{ $detail }）
flow-only-record = 消息 { $number }
flow-read = 已读取 { $count } 条
flow-idempotent = 幂等
flow-not-idempotent = 非幂等
flow-output-of = { $name } 的输出
flow-old-session = { $name } 的旧会话还有 { $time } 到期|旧会话：{ $time }
flow-sessions-anew = { $what }，所有 broker 的会话重新计时
flow-mark-fell = 高水位回落到 { $offset }，这是新 leader 所知的最新值
flow-written-after = { $one } 排在 { $other } 之后
flow-offsets-only-on = 它的偏移量只存在 broker { $id } 上|偏移量只在 broker { $id } 上
flow-limits = 上限：{ $settings }

## Examples

group-start = 从这里开始
group-lost = 消息丢失
group-stopped = 无法写入
group-leaders = 谁会当选 leader
group-slow = broker 变慢，或反复离开 ISR
group-groups = 消费者跳过、重复或停止
group-delivery = 顺序、事务与恰好一次
group-history = 旧版本的缺陷
outcome-lost = 丢失 { $count } 条消息
outcome-skipped = 跳过 { $count } 条消息
outcome-duplicated = { $count } 条消息重复写入
outcome-repeated = { $count } 条消息重复处理
outcome-failed = { $count } 次写入失败
outcome-behind = 积压 { $count } 条消息
outcome-writes = 写入中断 { $time }
outcome-reads = 读取中断 { $time }
outcome-commits = 提交失败持续 { $time }
outcome-waited = 写入最多等待 { $time }
outcome-leaderless = { $time } 没有 leader
outcome-no-writes = 没有一次写入成功
outcome-stopped = 写入中断，没有恢复
outcome-diverged = 日志不一致
outcome-unfinished = 一直没有完成
outcome-good = 没有消息丢失
preset-crash-the-leader-title = 让 leader 崩溃
preset-crash-the-leader-summary = 三个 broker，相距 3 ms，生产者只等待 leader 确认（acks=1）。让 leader 崩溃，看看哪些消息会丢失。
preset-consumer-crashes-title = 消费者崩溃了：自动提交会漏掉消息，还是重复处理？
preset-consumer-crashes-summary = 取决于客户端。Java 和 librdkafka 会重复处理上次提交之后的所有消息。kafka-go 的 ReadMessage 先提交，所以正在处理的那条消息被跳过。
preset-consumer-crashes-comments = 三个客户端，各自使用默认的提交方式。它们都在处理一条消息的中途崩溃。 | 会话超时默认为 45 s，kafka-go 为 30 s。 | 上次提交之后的全部 | ReadMessage 在返回之前就提交
preset-consumer-paused-title = 为什么出现 CommitFailedException，消息还被处理了两次？
preset-consumer-paused-summary = 成员沉默超过 session.timeout.ms 就会被替换。它恢复后先处理完手上的消息，然后才知道自己不能提交。偏移量没有问题，但这些消息处理了两次。
preset-consumer-paused-comments = 成员 a 手上有 500 条消息，暂停的时间超过了它的会话超时。成员 b 接管。 | 会话超时默认为 45 s。 | 就像遇到长时间的垃圾回收 | 应用程序收到 CommitFailedException
preset-coordinator-down-title = 一个 broker 离线，为什么有个消费者组停了？
preset-coordinator-down-summary = offsets.topic.replication.factor=1 时，一个 broker 离线，消费者组就没有协调器，既不能提交，也不能再均衡。生产者和其他消费者组不受影响。请使用三个副本。
preset-coordinator-down-comments = 消息有三个副本，而每个消费者组的已提交偏移量只有一个。 | 相当于 offsets.topic.replication.factor=1 | 它的协调器是 broker 3 | 它的协调器是 broker 1 | 它等待提交完成，不再读取
preset-too-few-to-commit-title = 读写都正常，为什么提交偏移量失败？
preset-too-few-to-commit-summary = 保存偏移量的分区，同步副本不足。虽然协调器在运行，错误却是 COORDINATOR_NOT_AVAILABLE。follower 恢复后，这些提交才生效。
preset-too-few-to-commit-comments = 提交偏移量就是写入 __consumer_offsets，同样需要 min.insync.replicas。 | 相当于 offsets.topic.replication.factor=2 | 虽然协调器在运行 | 使用自动提交时，它继续读取 | 接替它的成员会从这里开始全部重复处理
preset-coordinator-fails-over-title = 组协调器崩溃了：消息会被处理两次吗？
preset-coordinator-fails-over-summary = 不会。提交失败约 9 s，然后由一个 follower 接管。成员保留自己的分区和消费位置，也不会发生再均衡。
preset-coordinator-fails-over-comments = 协调器是 __consumer_offsets 某个分区的 leader。一个 follower 会带着偏移量和成员信息接管。 | 它也是 orders 的 follower，所以读取要等到它被隔离 | 提交都没有丢失 | 只有开始时的那一次
preset-committed-offset-goes-back-title = 为什么已提交偏移量倒退了？
preset-committed-offset-goes-back-summary = __consumer_offsets 的 unclean 选举会让已经成功的提交失效。下一个成员重复处理 600 条消息。请为这个主题关闭 unclean 选举。
preset-committed-offset-goes-back-comments = 整个集群都允许 unclean 选举，__consumer_offsets 也不例外。 | 它保存的最后一次提交是 400 | 它成为协调器 | orders 没有丢失任何消息
preset-offset-beyond-the-log-title = unclean 选举之后，消费者组为什么跳过了消息？
preset-offset-beyond-the-log-summary = 消费者组已提交过的偏移量上换成了新的消息。连同 leader epoch 一起提交的消费者组会发现这一点，并退回去。没有 epoch，它会跳过 200 条消息，也收不到任何错误。
preset-offset-beyond-the-log-comments = 两个消费者组都已提交偏移量 1000。新的 leader 只有其中 800 条消息，随后又写入了别的消息。 | sarama 和 KafkaJS 就是这样提交的 | Java 客户端连同 leader epoch 一起提交 | 800..1099 | 它从 1000 继续，没有任何错误 | 它退回到 800
preset-consumer-falls-behind-title = 消息积压了，为什么再加一个消费者也没用？
preset-consumer-falls-behind-summary = 一个分区只由消费者组的一个成员读取。只有一个分区时，第二个成员无事可做，积压继续增长。有两个分区，消费者组就能追上。
preset-consumer-falls-behind-comments = 一个成员处理一条消息要 25 ms，每秒能处理 40 条。生产者每秒写入 60 条。 | 改为 partitions=2，消费者组就能追上 | 没有分区可以分给它
preset-retention-deletes-unread-title = 保留期一到，消费者还没读的消息也会被删除吗？
preset-retention-deletes-unread-summary = 会，保留策略不等消费者。已提交偏移量随之越界，由 auto.offset.reset 决定从哪里继续。设为 earliest，消费者组跳过已删除的消息；设为 latest，连剩下的也跳过。
preset-retention-deletes-unread-comments = 这里消息保留 20 s，默认是 7 天。两个消费者组离线的时间都比这更长。 | 默认是 latest | 超过保留期而被删除的消息 | 再加上当时还在的消息
preset-retries-reorder-title = 重试会打乱消息的顺序吗？
preset-retries-reorder-summary = 会，前提是没有幂等性且有多个在途请求：较早的批次等待重试时，较晚的批次先进入了日志。有了幂等性，leader 会拒绝序号不连续的批次。
preset-retries-reorder-comments = 每个生产者发送两个批次。第一个因副本不足被拒绝。第二个恰好在最小值调低之后到达。 | 幂等：从 3.0 起是默认值
preset-clients-reorder-title = 哪些客户端在默认参数下会让消息乱序？
preset-clients-reorder-summary = 那些重试却不使用幂等性的客户端，例如 librdkafka。Java 生产者和 franz-go 默认是幂等的，能保持分区内的顺序。请设置 enable.idempotence=true。
preset-clients-reorder-comments = 三种客户端，各自使用默认值。每个客户端的第一个批次被拒绝，第二个没有。 | Python 和 Go 的 confluent-kafka 也基于它
preset-exactly-once-title = 应用中途崩溃，还是恰好一次吗？
preset-exactly-once-summary = 是的，只要输出和偏移量在同一个事务中。应用确实会重复处理一些消息，但它们第一次的输出已被中止，所以使用 read_committed 的消费者对每个结果只读到一次。
preset-exactly-once-comments = 一个成员读取 orders，写入 invoices。它在写入之后、提交之前崩溃。 | 输出和偏移量共用一个事务。去掉这个 id，invoices 就会重复写入。
preset-open-transaction-title = 消费者读不到消息，积压却是 0，为什么？
preset-open-transaction-summary = 有一个事务尚未结束。使用 read_committed 的消费者停在最后稳定偏移量处，其他生产者的消息也读不到。协调器中止该事务后，它才会继续。
preset-open-transaction-comments = 一个生产者在事务中崩溃。另一个不使用事务，继续写入。 | 超时默认是 60 s。 | Java 的默认值 | 超时之后由协调器中止
preset-zombie-producer-title = 为什么会收到 ProducerFencedException？
preset-zombie-producer-summary = 另一个生产者用同一个 transactional.id 启动了。这会中止未结束的事务并提高 epoch，旧生产者既不能写入也不能提交，只能关闭。
preset-zombie-producer-comments = 一个生产者在事务中卡住。它的继任者用同一个 transactional.id 启动。 | 只有继任者的消息
preset-coordinator-crashes-in-commit-title = 事务协调器崩溃，我的提交会丢失吗？
preset-coordinator-crashes-in-commit-summary = 不会。提交返回之前，决定已经写入 __transaction_state，下一个协调器会重新发送标记。在此之前，消费者可能在一个分区看到该事务，在另一个分区却看不到。
preset-coordinator-crashes-in-commit-comments = 一个事务写入两个分区。它的协调器 broker 3 连不上其中一个，随后崩溃。 | 任何标记写入之前就已成功 | 下一个协调器重新发送所有标记
preset-lost-marker-title = unclean 选举之后，事务为什么一直悬挂？
preset-lost-marker-summary = 新 leader 有该事务的消息，却没有它的提交标记。在协调器看来事务已经结束，所以不会超时。在运维人员中止它之前，使用 read_committed 的消费者都无法越过它。
preset-lost-marker-comments = broker 2 有一个事务的消息，却没有它的标记。随后它在 unclean 选举中当选。 | 早已超过超时时间
preset-late-commit-title = 使用 read_committed 的消费者会看到我中止的消息吗？
preset-late-commit-summary = 在事务的版本 1 中会：一次提交的迟到副本也会提交下一个事务。版本 2 让每个事务有自己的 epoch，它需要 4.0 及以上的 broker 和同样支持它的客户端。
preset-late-commit-comments = 一次提交被延迟，于是重发。第一份在下一个事务期间到达。 | 改为 2（从 4.0 起的默认值），它就会被拒绝
preset-abort-does-not-rewind-title = 我中止了事务，为什么它的输入没有被重新处理？
preset-abort-does-not-rewind-summary = 中止会丢弃输出和偏移量，但不会让消费者回退。下一次提交就越过了那些输入。每次中止之后，请 seek 到已提交偏移量。
preset-abort-does-not-rewind-comments = 一个成员中止了一个事务，然后继续读取。 | 改为 rewind=true，它会在中止后回退
preset-moving-replicas-title = 把分区迁移到另一个 broker 时，写入会中断吗？
preset-moving-replicas-summary = 不会。新副本先作为第四个副本复制日志，等它加入 ISR，旧副本才离开。这里旧副本是 leader，所以会选出新的 leader。
preset-moving-replicas-comments = broker 4 是新加入的。不迁移分区，它就一个分区也没有。 | 每秒 500 kB | broker 4 复制日志期间有四个副本 | 然后 broker 1 交出 leader，删除自己的副本
preset-drained-too-early-title = 排空（drain）下一个节点时，写入为什么中断了？
preset-drained-too-early-summary = broker 2 已经恢复运行，但还在复制它错过的消息。broker 3 一停，就只剩一个同步副本。等所有分区的副本都已同步，再排空下一个节点。
preset-drained-too-early-comments = 逐个排空节点。前一个刚恢复运行，还没有同步，就轮到了下一个。 | 复制错过的消息需要一段时间 | 改到 35s，写入就不用等待
preset-two-replicas-minimum-two-title = 两个副本，min.insync.replicas=2，一个 broker 离线：为什么写不进去？
preset-two-replicas-minimum-two-summary = min.insync.replicas=2 要求两个副本都同步，所以一个 broker 离线就无法写入。请用三个副本。
preset-two-replicas-minimum-two-comments = NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required. | 只剩一个副本，而要求是两个
preset-minimum-above-replicas-title = broker 都在线，为什么每次写入都被拒绝？
preset-minimum-above-replicas-summary = 主题只有一个副本，而 min.insync.replicas 要求两个。在 3.6 及之前，Kafka 会拒绝 acks=all 的写入。从 3.7 起，要求的数量不会超过主题的副本数。
preset-minimum-above-replicas-comments = 所有 broker 都在线，但主题的副本数少于 min.insync.replicas。 | 总共只有一个副本，所以一个就够
preset-after-append-title = NotEnoughReplicasAfterAppend：消息写进去了吗？
preset-after-append-summary = 写进去了。leader 已经写入，之后仍可能提交。所以重试可能重复写入，除非生产者是幂等的。
preset-after-append-comments = NotEnoughReplicasAfterAppendException: Messages are written to the log, but to fewer in-sync replicas than required. | leader 把它们写入日志，并等待 follower，直到它们离开 ISR | 生产者收到错误，而消息已经写入 | leader 会等到第二个副本也有这些消息
preset-acks-all-waits-for-isr-title = acks=all 等的是 min.insync.replicas，还是所有副本？
preset-acks-all-waits-for-isr-summary = 等每个同步副本，这里是三个。min.insync.replicas 只决定同步副本少到几个时拒绝写入。
preset-acks-all-waits-for-isr-comments = broker 1 和 2 有全部消息。对 min.insync.replicas=2 来说，这样够吗？ | 它还会在 ISR 里留一段时间，写入都要等它 | 不再有人等 broker 3
preset-leader-crashed-title = leader 崩溃了，多久之后才能写入？
preset-leader-crashed-summary = 默认约 9 s：超过 broker.session.timeout.ms 没有心跳，控制器才选出新的 leader。优雅关闭时不用等。
preset-leader-crashed-comments = 控制器看不到崩溃。它会等心跳，直到超过 broker.session.timeout.ms。 | 默认值 | 优雅关闭：先选出下一个 leader | 它已离线，所有写入都在等
preset-controller-crashed-title = 活动控制器崩溃了，什么会停下来？
preset-controller-crashed-summary = 选举和 ISR 变更会停下来，直到另一个控制器接管，约 3 s。写入继续进行。但在此期间崩溃的 broker，要比平时更晚才被替换。
preset-controller-crashed-comments = 三个控制器选出一个活动控制器。生产者和消费者不需要它，但没有它，崩溃的 leader 就不会被替换。 | 约 3 s 后由另一个控制器接管 | 新的活动控制器为每个 broker 建立了新会话
preset-no-fsync-title = Kafka 不会每条消息都刷盘：会丢失已确认的消息吗？
preset-no-fsync-summary = 只有所有同步副本同时断电时才会。只有一个 broker 断电时，它会从其他副本复制丢失的部分。
preset-no-fsync-comments = Kafka 确认消息时，消息还没有写到磁盘。断电会丢掉什么？ | 它的日志是空的，从新的 leader 复制全部消息 | 没有副本可以复制了
preset-rolling-restart-title = 怎样重启所有 broker，又不让写入被拒绝？
preset-rolling-restart-summary = 等前一个 broker 回到 ISR，再重启下一个。这里前一个启动 5 s 后就重启下一个，所以写入被拒绝。
preset-rolling-restart-comments = 正在运行的 broker 不一定已同步：旧会话要先结束，然后它才能追上。 | 去掉 wait=5s，就会等前一个恢复同步
preset-restart-with-two-replicas-title = 为什么重启时一个主题中断，另一个却没有？
preset-restart-with-two-replicas-summary = 前一个 broker 恢复同步后才重启下一个。对有三个副本的主题，这就够了；另一个主题只有两个副本，两个都必须同步。
preset-restart-with-two-replicas-comments = 前一个 broker 恢复同步后，才重启下一个。 | 没有多余的副本
preset-one-slow-disk-title = 只有一块磁盘慢，为什么写入全都变慢？
preset-one-slow-disk-summary = broker 2 不是任何分区的 leader，但 acks=all 的生产者都要等它的磁盘写完。直到它慢得离开 ISR，写入才恢复。
preset-one-slow-disk-comments = 只有 broker 2 的磁盘慢。它不是任何分区的 leader，生产者却都要等它。 | 不等待 follower | 现在一次写入超过 replica.lag.time.max.ms。broker 2 离开 ISR，此后不再有写入等待它。
preset-producer-knows-old-leader-title = 生产者为什么一直写入旧 leader？
preset-producer-knows-old-leader-summary = 旧 leader 连不上控制器。生产者没有连接其他 broker，只能向它询问谁是 leader。acks=1 时，写入那里的消息都得到确认，却全部丢失。
preset-producer-knows-old-leader-comments = 生产者只连接着 leader，所以向它询问谁是 leader。 | broker 2 在 13.5 s 当选。链路恢复之前，broker 1 和生产者都不知道：这期间写入的消息被截断。
preset-idle-producer-knows-old-leader-title = 空闲的生产者为什么不知道新 leader？
preset-idle-producer-knows-old-leader-summary = 其他 broker 先后出了故障，空闲的生产者只剩与 leader 的连接。随后这个 leader 连不上控制器，被另一个取代。生产者仍向它询问元数据；acks=1 时，写入那里的消息都得到确认，却全部丢失。
preset-idle-producer-knows-old-leader-comments = 空闲的生产者连接着 leader，以及之前询问过元数据的一个 broker，这里是 2 或 3。两者都出过故障之后，就只剩与 leader 的连接。 | 比 request.timeout.ms 长，所以生产者断开连接 | broker 1 确认了它们，而它已不是 leader
preset-isr-flapping-title = ISR 为什么反复缩小又扩大？
preset-isr-flapping-summary = broker 3 一再暂停，每次都超过 replica.lag.time.max.ms。每次它都离开 ISR，追上之后重新加入。
preset-isr-flapping-comments = broker 3 一再暂停，就像长时间的垃圾回收。 | 超过 replica.lag.time.max.ms | 三次离开 ISR，三次重新加入
preset-endless-rolling-restart-title = 滚动重启为什么一直不结束？
preset-endless-rolling-restart-summary = 前一个 broker 恢复同步后，才会重启下一个。broker 1 一直没有恢复：生产者写入得比它复制得快。
preset-endless-rolling-restart-comments = operator 报“Pod kafka-1 is currently not rollable”。它在等什么？ | 每秒 1 MB | 低于生产者的写入速度 | 每次都等前一个恢复同步 | broker 1 一直追不上， | 所以 broker 2 一直没有重启
preset-fenced-by-pause-title = broker 还在运行，为什么被隔离（fenced）？
preset-fenced-by-pause-summary = 它暂停的时间超过 broker.session.timeout.ms，没有发送心跳。所以控制器把它隔离，并选出另一个 leader。
preset-fenced-by-pause-comments = broker 1 没有崩溃，只是暂停的时间超过 broker.session.timeout.ms。 | 默认值 | 被隔离：它离开 ISR，另一个 broker 当选 | 恢复后成为 follower
preset-uneven-leaders-title = broker 重启之后，为什么不再是任何分区的 leader？
preset-uneven-leaders-summary = 它的分区已由其他 broker 担任 leader。Kafka 会在下一次检查时交还，默认每 5 分钟一次：leader.imbalance.check.interval.seconds。
preset-uneven-leaders-comments = 每个 broker 担任六个分区中两个的 leader，直到 broker 1 重启。 | 默认每 5 分钟一次 | 恢复后是全部六个分区的 follower
preset-two-data-centres-title = 两个数据中心：要几个副本，min.insync.replicas 设为多少？
preset-two-data-centres-summary = 每个数据中心两个副本，min.insync.replicas 设为 3：这样两边都有全部已确认的消息。但其中一个离线时无法写入，只有第三个数据中心才能避免。
preset-two-data-centres-comments = broker 1 和 2 在一个数据中心，3 和 4 在另一个。 | 数据中心之间的连接中断， | 然后第一个数据中心离线 | 第三个副本在另一个数据中心 | 最新的消息只在一个数据中心 | 等待第一个数据中心
preset-three-zones-title = 三个可用区：其中一个故障会怎样？
preset-three-zones-summary = 每个可用区是一个机架，各有一个副本和一个控制器。一个可用区断电后，没有消息丢失，但部分写入要等 30 s，直到请求超时。
preset-three-zones-comments = 三个可用区，各有两个 broker 和一个控制器。Kafka 把可用区称为机架。 | Kafka 在每个可用区为每个分区放一个副本。 | 另外两个可用区就够了
preset-two-zones-title = 两个可用区：为什么要看是哪一个故障？
preset-two-zones-summary = 每个可用区是一个机架，各有两个副本。只有一个控制器的可用区故障时，写入可以继续；有两个控制器的可用区故障时，就选不出 leader。
preset-two-zones-comments = 两个可用区。三个控制器中，总有两个在同一个可用区。 | 多数控制器还在 | 剩下的控制器不到半数 | 没有控制器能选出 broker 3
preset-raised-minimum-title = 调高 min.insync.replicas，Kafka 4.3 会丢消息
preset-raised-minimum-summary = leader 同时得知最小值调高、一个 follower 离开了 ISR。有一瞬间旧的最小值仍然有效，leader 确认了其他 broker 都没有的消息。
preset-raised-minimum-comments = 调高 min.insync.replicas 时，一个 follower 正好离开 ISR，leader 同时得知这两件事。 | leader 还不知道 | 在 12 s 得到确认：leader 先得知 ISR 变小，最小值还是旧的 | 它仍可当选 leader，却没有这些消息
preset-removed-replica-title = Kafka 4.3 中，空的副本当选 leader
preset-removed-replica-summary = 分区迁到单个 broker，后来又加回一个已删除数据的副本。控制器仍认为这个副本有资格当选，于是选它为 leader，全部消息丢失。
preset-removed-replica-comments = 最小值为 2 的分区迁到单个 broker，原来的副本仍有资格当选。 | broker 1 到 3 删除数据 | 加回 broker 1 时它已离线 | 它的日志是空的，却当选 leader
preset-article-example-title = 两个 broker 先后崩溃并恢复
preset-article-example-summary = 一个分区、三个 broker。先是 follower 崩溃，然后是 leader，最后两者都恢复。ISR 由 [1,2,3] 变为 [1,3]、[3]、[2,3]，最后复原。
preset-article-example-comments = 一个分区，副本在 broker 1、2、3 上。broker 1 是 leader，其他两个复制它的日志。 | follower 崩溃：ISR 缩小为 [1,3] | leader 崩溃：broker 3 接任，ISR 为 [3] | 从 broker 3 复制缺少的消息：ISR 为 [2,3] | 以 follower 身份恢复
preset-sync-vs-async-title = acks=all、acks=1 与 acks=0 的对比
preset-sync-vs-async-summary = leader 崩溃时，有些消息还没有复制到 follower。不等 follower 确认的生产者会丢掉这些消息。
preset-sync-vs-async-comments = 三个生产者写入同一个分区。它们各自等待谁确认？ | 等待所有同步副本 | 等待 leader | 不等待任何副本 | follower 有一秒没有复制， | leader 崩溃时，有些消息只有它有， | 接任的 follower 没有这些消息 | 必须先截断自己日志的末尾，才能成为 follower
preset-lagging-follower-title = follower 落后、离开 ISR，然后重新加入
preset-lagging-follower-summary = 一个 follower 暂时无法连到 leader。高水位会等它，直到超过 replica.lag.time.max.ms，它才离开 ISR。
preset-lagging-follower-comments = broker 3 在运行，但它的请求有一段时间到不了 leader。 | 起初 acks=all 等待 broker 3，高水位停住。五秒后，leader 把它移出 ISR。链路恢复后，它追上并重新加入。
preset-min-insync-replicas-title = 同步副本少于 min.insync.replicas 时无法写入
preset-min-insync-replicas-summary = 只剩一个同步副本时，acks=all 被拒绝。acks=1 仍可写入，但第二个副本恢复同步之前，消费者看不到这些消息。
preset-min-insync-replicas-comments = acks=all 的写入需要两个同步副本，不足时被拒绝。 | 它离开 ISR 之前，acks=all 一直等它 | 只剩一个副本：strict 被拒绝，loose 没有 | loose 的消息已写入 leader 的日志，但消费者看不到：高水位停住。又有两个副本：写入成功，之前看不到的消息也出现了
preset-all-replicas-die-title = 所有副本都崩溃：等待，还是接受丢失数据？
preset-all-replicas-die-summary = 两个主题遭遇同样的故障。一个等待最后的同步副本，没有丢失消息；另一个允许 unclean 选举，恢复更快，但会丢消息。
preset-all-replicas-die-comments = 两个主题遭遇同样的故障。一个等待有全部消息的副本，另一个让最先恢复的副本当选 leader。 | 最后一个同步副本：两个主题都没有 leader | 它缺少 12 秒的消息，仍然当选 quick 的 leader | 它有全部消息，当选 safe 的 leader
preset-five-brokers-title = 五个 broker 上的十个分区
preset-five-brokers-summary = leader 均匀分布。一个 broker 崩溃，约三秒后，由它担任 leader 的分区换到其他 broker；它恢复并追上之后再换回来。
preset-five-brokers-comments = 十个分区，各有三个副本，分布在五个 broker 上：每个 broker 领导两个。 | 它的分区由已同步的 follower 接任 leader | 以 follower 身份恢复，十秒之内重新成为 leader
preset-compare-title = ISR 与多数派、主从复制的对比
preset-compare-summary = 先是一个 follower 变慢，然后 leader 崩溃时有些消息还没有复制，最后只剩一个副本。这里用 Kafka 运行；打开“对比”可以看到其他方案。
preset-compare-comments = 哪种复制方案更合适？`highwater compare` 还会用其他方案运行这个脚本。 | 一个副本很慢：等待所有副本的方案也会同样慢。 | leader 崩溃时，有些消息只有它有：不等待其他副本的方案会丢失这些消息。 | 只剩一个副本。Raft 需要多数派，只能停下；min.insync.replicas 允许时，Kafka 可以继续。
preset-defaults-title = Kafka 默认的副本数和 acks
preset-defaults-summary = 默认情况下，主题只有一个副本，生产者等待所有同步副本（3.0 起）。
preset-defaults-comments = 主题 plain 和生产者 web 什么都没有设置，会得到什么？ | 一个副本，这是 Kafka 的默认值；通常用三个 | acks=1：leader 确认就够了 | acks=all 等待 follower
preset-read-from-follower-title = 消费者可以从 follower 读取
preset-read-from-follower-summary = 两个消费者都连不到 leader。从同机架副本读取的那个可以继续，另一个停住。
preset-read-from-follower-comments = 消费者从 leader 读取；集群允许时，也可以从同机架的副本读取。 | 从 broker 2 读取（Kafka 2.4 起） | 从 leader 读取，和文章说的一样
preset-election-by-assignment-title = Kafka 不会选日志最新的副本
preset-election-by-assignment-summary = 两个 follower 都已同步，其中一个多五条消息。Kafka 选分配顺序中的第一个副本，不比较日志，因此这五条丢失。
preset-election-by-assignment-comments = 两个 follower 都已同步。broker 3 有五条消息，broker 2 还没有复制。 | broker 3 复制了，broker 2 没有 | 分配顺序中的第一个同步副本
preset-election-by-recency-title = 如果 Kafka 选日志最新的副本呢？
preset-election-by-recency-summary = 同样的故障，按一些文章的说法选举：日志最长的同步 follower 当选 leader。这里没有丢失消息，但没有哪个版本的 Kafka 这样做。
preset-election-by-recency-comments = 文章中的规则，任何 Kafka 都没有；去掉它，当选的是 broker 2 | 两个 follower 都已同步。broker 3 有五条消息，broker 2 还没有复制。 | broker 3 复制了，broker 2 没有
preset-truncation-to-high-watermark-title = 截断到高水位会丢失已确认的消息
preset-truncation-to-high-watermark-summary = follower 还不知道一条消息已提交，就换了 leader，于是把这条消息截断。之后它自己当选 leader，这条消息就丢失了。0.11 起，follower 会先向 leader 查询该 epoch 的结束偏移量，再决定从哪里截断。
preset-truncation-to-high-watermark-comments = broker 1 是控制器。一条消息刚提交，follower 就换了 leader。 | 三个副本都有，已提交，但 broker 2 和 4 还不知道 | broker 4 当选 leader；0.11 之前，broker 2 把日志截断到自己的高水位 1 | 此时 broker 2 还没有重新复制这条消息 | 写入 broker 2 | 它询问 epoch 到哪里结束 | broker 3 保留了自己的消息，没有任何检查发现
preset-divergence-after-power-loss-title = 断电后同一偏移量上有两条消息
preset-divergence-after-power-loss-summary = 最后一个同步副本断电，丢失一条消息，又在同一偏移量写入另一条。另一个副本仍有前一条，0.10.2 及以前会一直保留。0.11 起，它会询问自己的 epoch 到哪里结束，然后截断。
preset-divergence-after-power-loss-comments = broker 1 是控制器。最后一个同步副本 broker 2 丢失一条消息，broker 3 还保留着。 | 两边都已刷盘 | 消息 1 只在内存中 | 最后一个同步副本 | 当选 leader，只有消息 0 | 偏移量 1 上的另一条消息 | 有消息 0 和 1，高水位为 2 | 同一偏移量上有两条消息，一直如此 | 它询问自己的 epoch 到哪里结束
preset-logs-diverge-after-fast-elections-title = 连续两次选举后日志不一致
preset-logs-diverge-after-fast-elections-summary = leader 换走又换回，旧 leader 却没有察觉。另一个副本查询 epoch 时，响应里只有偏移量，因此它保留了 leader 从未有过的五条消息。2.0 起，响应中也有 epoch。
preset-logs-diverge-after-fast-elections-comments = leader 从 broker 2 换到 3 又换回来，broker 2 却不知道。broker 1 是控制器。 | broker 2 当选 leader | broker 3 的 LEO 停在 10 | broker 2 收不到接下来的选举结果 | broker 3 | broker 2
preset-follower-admitted-too-early-title = 缺少已提交消息的 follower 加入 ISR
preset-follower-admitted-too-early-summary = 新 leader 还不知道旧 leader 提交到哪里。缺少已提交消息的 follower 加入 ISR，后来当选 leader。2.0.1 起，它必须先追到 leader epoch 的起点。
preset-follower-admitted-too-early-comments = 新 leader 让缺少已提交消息的 follower 加入 ISR。broker 1 是控制器。 | ISR 为 [2,3,5]；broker 4 恢复时有 0..5 | 6..9 已提交；broker 3 和 5 只知道高水位为 6 | 新 leader 不知道 broker 5 有什么 | broker 4 从它那里得不到消息 | broker 4 已到达高水位，但没有到 10
preset-unfenced-fetch-title = follower 向错过两次选举的 broker 查询 epoch
preset-unfenced-fetch-summary = broker 还不知道自己是新 leader，follower 就向它查询 epoch 的结束偏移量。它的日志很快会被截断，因此 follower 保留了其他副本都没有的两条消息。2.1 起，请求带有 leader epoch，会被拒绝。
preset-unfenced-fetch-comments = broker 2 很晚才知道两次选举，broker 4 却在此期间向它拉取。broker 1 是控制器。 | broker 2 当选 leader，epoch 1 | broker 3 的 LEO 停在 5 | broker 4 的 LEO 停在 7 | broker 3 当选 leader，epoch 2；broker 2 和 4 还不知道 | 5..6 上的另外两条消息 | broker 2 当选，epoch 3；broker 3 不知道，继续运行 | broker 4 已询问 broker 2 epoch 1 到哪里结束，并在 20.1 s 拉取 | broker 2 先成为 broker 3 的 follower，然后才成为 leader
preset-consumer-crosses-truncation-title = unclean 选举后，消费者漏读消息
preset-consumer-crosses-truncation-summary = unclean 选举之后，消费者已读过的偏移量上换成了别的消息。2.3 起，消费者会询问自己的 epoch 到哪里结束，并退回去。更早的消费者继续往后读，漏掉这些消息。
preset-consumer-crosses-truncation-comments = 消费者读过的消息丢失，同样的偏移量上换成了别的消息。它会读到吗？ | broker 3 的 LEO 停在 5 | 消费者暂时断开 | broker 3 当选 leader，少了五条消息 | 5..14，属于新的 epoch | 它从 10 继续，没有读到 5..9 | 它询问自己的 epoch 到哪里结束，并退回到 5
preset-high-watermark-forgets-proposed-member-title = leader 没有等待 ISR 的新成员
preset-high-watermark-forgets-proposed-member-summary = ZooKeeper 已把一个 follower 加入 ISR，但 leader 还没有收到响应，于是确认了新成员没有的消息。2.7 起，leader 也会等待自己提议的成员。
preset-high-watermark-forgets-proposed-member-comments = leader 2 把 broker 4 加入 ISR，但没有收到 ZooKeeper 的响应。broker 1 是控制器。 | ISR 为 [2,3] | leader 收不到响应， | 也没有 broker 收到控制器的请求 | broker 4 在 6.1 s 已加入 ISR，但不再收到消息 | 改变 ZooKeeper 中的版本，因此 leader 第二次写入被拒绝 | 它会等待 broker 4 吗？ | ZooKeeper 中已是如此，leader 还不知道 | 它在 ISR 中，因此不是 unclean 选举
preset-fenced-broker-joins-isr-title = 被隔离的 broker 加入 ISR
preset-fenced-broker-joins-isr-summary = 刚启动的 broker 在控制器解除隔离之前就开始拉取，leader 把它加入 ISR。它崩溃后仍留在 ISR 中，因此 acks=all 等待一个离线的 broker。3.3 起，被隔离的 broker 不能加入。
preset-fenced-broker-joins-isr-comments = 刚启动的 broker 在控制器解除隔离之前就开始拉取。它这时可以加入 ISR 吗？ | KRaft，在 3.2 中是预览版 | 12 s 时注册，处于隔离状态，并立即开始拉取 | 在解除隔离之前 | 被隔离的 broker 加入了， | 在 ISR 中崩溃， | acks=all 便等待它 | 它不能加入
preset-stale-broker-joins-isr-title = 磁盘为空的 broker 加入 ISR
preset-stale-broker-joins-isr-summary = leader 请求把 follower 加入 ISR，但请求迟到了。此时 follower 已换了空磁盘重新启动，却仍被加入并当选 leader。3.5 起，请求带有 broker epoch，控制器会拒绝。
preset-stale-broker-joins-isr-comments = leader 请求把 broker 2 加入 ISR。请求到达之前，broker 2 换了空磁盘重新启动。 | ISR 为 [1] | 已解除隔离，但还不能拉取 | 6.1 s 时 broker 2 从偏移量 5 开始拉取；把 ISR 改为 [1,2] 的请求滞留 | 更换它的磁盘 | 以新的 broker epoch 注册，日志为空 | broker 2 被加入，尽管它的日志已经为空 | 被拒绝：请求中是旧的 broker epoch
preset-last-replica-standing-title = 最后一个同步副本断电
preset-last-replica-standing-summary = 两个在线的副本有全部已提交的消息，但 ISR 里只有断电的那个 broker。它再次当选 leader，其他副本也截断了它丢失的消息。有了 ELR（4.1），由那两个副本之一接任。
preset-last-replica-standing-comments = 最后一个同步副本断电，丢失了未刷盘的消息。 | 所有磁盘上都有 | 已提交，但只在内存中 | 丢失 7..9；broker 2 和 3 在运行，而且有这些消息 | 它们有全部已提交的消息 | 分区等待 broker 1
preset-last-known-leader-title = 所有副本都崩溃：最后已知的 leader 恢复
preset-last-known-leader-summary = 副本逐个崩溃。没有 ELR 时，最后一个留在 ISR 中。有 ELR 时，崩溃过的副本都没有资格，但最后已知的 leader 仍会当选，算作 unclean 选举。
preset-last-known-leader-comments = 所有副本都崩溃，leader 最后。恢复的两个都不是正常关闭。 | 只在 broker 1 的日志中；高水位停在 3 | 崩溃之后它离开 ELR，不能当选 leader | 没有副本有资格，但它是最后的 leader | 没有 ELR 时，最后一个成员留在 ISR 中 | 尽管该主题禁止 unclean 选举
preset-unclean-election-title = unclean 选举不看谁的日志最长
preset-unclean-election-summary = 唯一的同步副本崩溃。另外两个副本中，分配顺序靠前的当选 leader，尽管后一个的消息更多。其他副本都按它的日志截断。
preset-unclean-election-comments = unclean 选举选出分配顺序中第一个在线的副本，不管它的日志有多短。 | broker 2 的 LEO 停在 50 | broker 3 的 LEO 停在 60 | 把日志截断到 50，成为 follower | 不是 broker 3，尽管它的日志更长
preset-acks-1-no-failure-title = 没有故障，acks=1 也会丢失消息
preset-acks-1-no-failure-summary = leader 换回首选副本时，它还没有复制最后一条消息。旧 leader 截断了自己确认过的消息。每个版本都是这样。
preset-acks-1-no-failure-comments = 没有任何故障。leader 切换回首选副本时，一条已确认的消息丢失。 | 重新加入 ISR，但现在 leader 是 broker 2 | broker 2 写入并确认；broker 1 还没有拉取 | broker 1 已同步，因此不是 unclean 选举
preset-zombie-leader-title = 不知道自己已被取代的 leader
preset-zombie-leader-summary = 旧 leader 连不到控制器，继续接受写入。acks=1 的消息确认后丢失；acks=all 的消息一直等待，然后由生产者重新发送给新 leader。
preset-zombie-leader-comments = leader 只与控制器断开，不知道自己已被取代。 | 由旧 leader 写入并确认， | 写入但不会确认：已没有副本向它拉取 | 重新发送给新 leader
preset-high-watermark-after-election-title = 换 leader 后，消费者一度读不到最新消息
preset-high-watermark-after-election-summary = 新 leader 有全部已提交的消息，但还不知道最新的高水位。在 follower 向它拉取之前，新的消费者能看到的比别人读过的少。2.2 起，leader 在此期间不返回最新的偏移量。
preset-high-watermark-after-election-comments = 新 leader 有全部消息，但高水位低于旧 leader。broker 1 是控制器。 | 已提交；follower 下次拉取时才知道 | 新 leader 不知道 broker 4 有什么 | 低于消费者已读到的位置 | 新的消费者暂时看不到 6..9 | 原来的消费者等待 | 最新的偏移量倒退， | 因此它读到了启动之前的消息
preset-answer-mixes-epochs-title = 迟到的拉取响应混入了新 leader epoch 的消息
preset-answer-mixes-epochs-summary = leader 的响应发出之前，它已被取代，日志也已改写。follower 把新 epoch 的批次写在旧消息之后，日志从此不一致。4.0.1 起，它会忽略更新的批次。
preset-answer-mixes-epochs-comments = leader 响应很慢，而且发送时才从日志中读取消息。 | broker 1 当选 leader | broker 2 的 LEO 停在 8 | broker 3 得到 8 和 9 | broker 3 留在旧的 epoch | 给 broker 3 的响应在 40 s 发出 | broker 2 当选 leader，没有 8 和 9 | broker 1 把日志截断到 8，再复制这些消息 | 先是旧 epoch 的 8 和 9，后面是新 epoch 的消息 | 它忽略更新的 epoch 的批次
preset-retries-duplicate-title = 重试让消息重复
preset-retries-duplicate-summary = 写入的响应丢失，生产者重新发送。启用幂等时，leader 能识别重复的消息；没有幂等，日志中就有两份。
preset-retries-duplicate-comments = 响应丢失，生产者重新发送。leader 能识别吗？ | 使用该版本的默认值 | 根据序号识别 | 默认启用幂等
preset-min-isr-freeze-title = 低于 min.insync.replicas 时，高水位停住
preset-min-isr-freeze-summary = 三个副本只剩一个。3.7 之前，acks=1 的消息只存在这一个副本上，却已提交并可读。此后，第二个副本也有了，消费者才看得到。
preset-min-isr-freeze-comments = 低于 min.insync.replicas 时，最后一个副本上 acks=1 的消息算已提交吗？ | 它们被隔离，ISR 为 [1] | 被拒绝，然后重试 | 立即重新加入 ISR | 只有一个副本，却已提交 | 高水位停住
preset-burst-empties-isr-title = 突发大量消息让所有 follower 离开 ISR
preset-burst-empties-isr-summary = 0.8.2 及以前，follower 最多落后 replica.lag.max.messages（4,000）条。一批 5,000 条消息会让所有 follower 暂时离开 ISR。0.9 起只看时间。
preset-burst-empties-isr-comments = 每次突发 5,000 条消息，follower 从不会长时间落后。 | 落后超过 replica.lag.max.messages：离开 ISR，又重新加入 | 只看时间
preset-slow-steady-follower-title = 慢而稳定的 follower 仍算同步
preset-slow-steady-follower-summary = follower 从未追到日志末尾，但每次拉取都能追到上次拉取时的末尾。除非某次拉取耗时超过 replica.lag.time.max.ms，否则它不会离开 ISR。
preset-slow-steady-follower-comments = broker 2 总是慢一次拉取，但每次都能追到上次拉取时的日志末尾。 | 一次拉取超过 replica.lag.time.max.ms | 它从未追到日志末尾
preset-unclean-by-default-title = 旧版默认允许 unclean 选举
preset-unclean-by-default-summary = 副本全部崩溃，缺五条消息的那个先恢复。0.10.2 及以前，它立即当选 leader。0.11 起，分区会等待最后的同步副本。
preset-unclean-by-default-comments = 所有副本都崩溃，最后的同步副本最后恢复。没有人设置 unclean.leader.election.enable。 | 只在 broker 2 上 | 有 0..4 | 最先恢复的副本 | 分区等待 broker 2
preset-zookeeper-session-lost-title = broker 失去 ZooKeeper 会话
preset-zookeeper-session-lost-summary = leader 在运行，但 ZooKeeper 收不到它的心跳。会话过期后，另一个 broker 当选 leader。有了新会话，它以 follower 身份恢复。
preset-zookeeper-session-lost-comments = broker 2 一直在运行和复制，但 ZooKeeper 收不到它的请求。 | 新的会话
preset-log-dir-failure-title = broker 的两块磁盘坏了一块
preset-log-dir-failure-summary = 坏盘上的分区失去一个副本，leader 换到其他 broker；另一块盘不受影响。新盘在下次启动后使用，数据从 leader 复制。1.0 之前，以及 3.7 之前的 KRaft，坏一块盘整个 broker 就停止。
preset-log-dir-failure-comments = 每个 broker 三块磁盘：d1 和 d2 放日志，meta 放元数据。orders/0 在 d1，orders/1 在 d2。 | 下次写入时发现：orders/0 失去一个副本，并更换 leader | 空磁盘，下次启动后使用 | 在此之前，它一直用另一块磁盘领导 orders/1 | 复制 orders/0 的全部消息，以及 orders/1 中缺少的消息
preset-full-disk-title = 为什么 broker 的磁盘一个接一个写满？
preset-full-disk-summary = 唯一的磁盘写满后，broker 会停止。下一个 leader 存的是同样的消息，所以很快也会停止。数据还在，腾出空间再启动就能继续使用。
preset-full-disk-comments = 各磁盘的空间不同，但每个副本需要的空间一样多。 | 只腾出空间，broker 不会自己启动。
preset-long-recovery-title = 为什么 broker 崩溃后启动这么慢？
preset-long-recovery-summary = 崩溃后，broker 要先重读最新的日志段才能提供服务。如果中途被终止，就得从头再来。正常关闭后则不必重读。
preset-long-recovery-comments = 真实的磁盘更快，真实的日志也更大。 | 正常关闭后不需要恢复。 | 存活探针等不及了，恢复从头再来。
preset-throttled-move-title = 为什么重分配一直完成不了？
preset-throttled-move-summary = 限流值高于写入速率，但 ISR 中的 follower 用掉了大部分。新副本只能用剩下的，于是越落越远。
preset-throttled-move-comments = 每秒 1 MB | broker 2 占用了 leader 限流中的 1 MB/s，留给 broker 3 的不够。
preset-late-metadata-forgets-proposal-title = Kafka 4.3 用 acks=all 也会丢消息
preset-late-metadata-forgets-proposal-summary = 迟到的元数据让 leader 丢掉一个未完成的 ISR 变更。控制器已把一个 follower 加入 ISR，leader 却没有等它就确认了消息。随后 leader 崩溃，那个 follower 当选。在真实的 Kafka 4.3.0 集群上重现过。
preset-late-metadata-forgets-proposal-comments = broker 1 的请求晚 1.4 s 到达控制器，因此缩小 ISR 的元数据比响应更晚到。 | 一秒后 leader 请求把 ISR 改为 [1,3]， | 再过 1.4 s 控制器才写入 | 缩小写入之后，leader 请求重新加入它 | leader 会等待 broker 2 吗？ | 对控制器来说，broker 2 已回到 ISR | 它在 ISR 中，因此不是 unclean 选举

## Settings of the script language, as the editor explains them

setting-min-insync-replicas = acks=all 的写入至少需要多少个同步副本，否则拒绝
setting-unclean-leader-election-enable = ISR 中已无副本时，是否允许 ISR 之外的副本成为 leader（可能丢失消息）
setting-unclean-leader-election-interval-ms = 控制器多久检查一次没有 leader、可以做 unclean 选举的分区
setting-default-replication-factor = 主题未指定副本数时采用的副本数
setting-num-partitions = 主题未指定分区数时采用的分区数
setting-broker-session-timeout-ms = 超过此时间没有心跳的 broker 会被控制器隔离（fenced）
setting-auto-leader-rebalance-enable = 控制器是否自动把 leader 移回首选副本
setting-leader-imbalance-check-interval-seconds = 控制器多久检查一次是否要把 leader 移回首选副本
setting-leader-imbalance-per-broker-percentage = 以某个 broker 为首选 leader 的分区中，由其他 broker 担任 leader 的超过此百分比时，才移回
setting-tick-time = 会话在此时间的整数倍时过期
setting-controller-quorum-append-linger-ms = 元数据变更在提交前等待其他变更的时间
setting-controller-quorum-fetch-timeout-ms = 控制器多久联系不上活动控制器就要求选举
setting-controller-quorum-election-timeout-ms = 活动控制器的选举至少经过多久才会重来；最多为其两倍
setting-controller-quorum-election-backoff-max-ms = 两次活动控制器选举之间的最长间隔
setting-controller-quorum-request-timeout-ms = 控制器等待另一个控制器响应的时间
setting-replica-lag-time-max-ms = follower 超过此时间未追上 leader 就离开 ISR
setting-replica-lag-max-messages = follower 尚未拉取的消息超过此数就离开 ISR（到 0.8.2 为止）
setting-replica-fetch-wait-max-ms = 没有新消息时，leader 可以让 follower 的拉取请求等待多久
setting-replica-fetch-min-bytes = 攒够这么多字节，leader 才响应 follower 的拉取请求
setting-replica-fetch-max-bytes = follower 一次拉取中单个分区的最大字节数
setting-replica-fetch-response-max-bytes = follower 一次拉取中所有分区合计的最大字节数
setting-replica-fetch-backoff-ms = 拉取失败后 follower 暂停该分区多久
setting-num-replica-fetchers = follower 从每个 leader 拉取所用的连接数
setting-num-io-threads = broker 同时处理的请求数
setting-replica-socket-timeout-ms = follower 等待建立连接的最长时间。这里的连接要么立即建立，要么失败。不得小于 `replica.fetch.wait.max.ms`
setting-request-timeout-ms = 客户端等待响应的最长时间；leader 等待 follower 也是这么久
setting-replica-high-watermark-checkpoint-interval-ms = broker 多久把高水位写入磁盘一次
setting-log-flush-interval-messages = 日志累积这么多条消息后刷盘；默认由操作系统决定
setting-flush-messages = 该主题的日志累积这么多条消息后刷盘
setting-log-flush-interval-ms = 日志中的消息在内存中停留超过此时间就刷盘。broker 每隔 `log.flush.scheduler.interval.ms` 检查一次，默认从不
setting-flush-ms = 该主题日志中的消息在内存中停留超过此时间就刷盘。broker 每隔 `log.flush.scheduler.interval.ms` 检查一次，默认从不
setting-log-flush-scheduler-interval-ms = broker 多久检查一次哪些日志要按 `flush.ms` 刷盘；默认从不
setting-log-flush-offset-checkpoint-interval-ms = broker 多久写入一次恢复点。即使日志目录是空的，broker 也能由此发现磁盘故障
setting-log-cleaner-backoff-ms = 日志清理线程多久查看一次各个日志目录。即使磁盘上没有写入，broker 也能由此发现它的故障。Highwater 不清理日志
setting-log-dirs = broker 的日志目录，例如 d1,d2。每个目录是一块可以单独故障的磁盘。新副本放到副本最少的目录
setting-metadata-log-dir = 元数据日志所在的目录，默认为 `log.dirs` 的第一个。没有它，broker 无法运行
setting-log-dir-failure-timeout-ms = broker 超过此时间无法向控制器报告日志目录故障，就会停止
setting-broker-heartbeat-interval-ms = broker 多久向控制器发送一次心跳
setting-zookeeper-session-timeout-ms = ZooKeeper 超过此时间没有收到 broker 的请求，就结束它的会话
setting-controlled-shutdown-max-retries = broker 停止时向控制器请求优雅关闭的次数
setting-controlled-shutdown-retry-backoff-ms = broker 再次请求之前等待的时间
setting-controlled-shutdown-enable = broker 停止时是否先移交它领导的分区
setting-broker-rack = broker 或控制器所在的机架（可用区）；副本会分散到不同机架
setting-replica-selector-class = 消费者从哪里读取：leader，或与其同机架的副本
setting-acks = 写入等待哪些副本确认：都不等（0）、leader（1）、所有同步副本（all）
setting-enable-idempotence = 为批次编号，重试不会写入重复消息；需要 acks=all
setting-batch-size = 批次达到这么多字节即发送
setting-linger-ms = 未满的批次等待更多消息的时间
setting-max-in-flight-requests-per-connection = 每个连接上允许未响应的请求数
setting-retries = 生产者重试失败批次的次数
setting-retry-backoff-ms = 首次重试前的等待时间，之后每次加倍
setting-retry-backoff-max-ms = 重试前等待时间的上限
setting-reconnect-backoff-ms = 重新连接前的等待时间，每次失败加倍
setting-reconnect-backoff-max-ms = 重新连接前等待时间的上限
setting-delivery-timeout-ms = 消息超过此时间（含重试）未被确认即算失败
setting-max-block-ms = send() 等待缓冲空间或元数据的最长时间
setting-buffer-memory = 等待发送的消息可占用的字节数
setting-metadata-max-age-ms = 即使没有错误，也在此时间后更新元数据
setting-metadata-max-idle-interval-ms = 控制器每隔多久向元数据日志添加一个空条目，每个 broker 都会把它写入磁盘；0 表示从不
setting-metadata-recovery-strategy = 已知的 broker 都无法连接时，客户端是否重新连接 bootstrap broker
setting-auto-offset-reset = 消费者的位置无效时从哪里继续
setting-isolation-level = read_committed 只读到最后稳定偏移量，并跳过已中止的消息
setting-transactional-id = 让生产者在事务中写入。使用相同 id 的新生产者会隔离旧生产者
setting-transaction-timeout-ms = 事务打开的时间超过此值，协调器就会中止它
setting-transaction-interval = 应用在事务的第一条消息之后多久提交；脚本自行开始或提交事务时不适用
setting-input = 消费者组的某个成员：它每处理一条消息，这个生产者就写入一条
setting-rewind = 事务中止后，成员是否回到该事务的输入；Kafka 不会替它这样做
setting-transaction-state-log-replication-factor = __transaction_state 的副本数。broker 少于此数时，事务无法开始
setting-transaction-state-log-num-partitions = __transaction_state 的分区数；只模拟存放事务 id 的分区
setting-transaction-state-log-min-isr = __transaction_state 的 min.insync.replicas
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = 协调器多久检查一次超时的事务
setting-transaction-partition-verification-enable = leader 在分区中打开事务之前先询问协调器（KIP-890）
setting-transaction-version = 2：每个事务都有自己的生产者 epoch，迟到的请求不会混入下一个事务（KIP-890）
setting-transactions-bump-epochs = 事务结束时提高生产者的 epoch（transaction.version=2）
setting-markers-are-sent-again = 新协调器为每个已决定的事务发送标记
setting-groups-fence-transactions = 被替换的成员不能在事务中提交偏移量，未决的偏移量会让下一个成员等待（KIP-447）
setting-fetch-min-bytes = 攒够这么多字节，broker 才响应拉取请求
setting-fetch-max-wait-ms = broker 最多可以让拉取请求等待多久
setting-fetch-max-bytes = 一次拉取的最大字节数
setting-max-partition-fetch-bytes = 一次拉取中单个分区的最大字节数
setting-client-rack = 消费者所在机架，用于就近读取副本
setting-replication-factor = 每个分区的副本数；由 Kafka 的规则选择 broker
setting-partitions = 分区数
setting-replicas = 每个分区的 broker，首选 leader 在前：[1,2,3] 或 [[1,2,3],[2,3,1]]
setting-topic = 主题；只有一个主题时可省略
setting-partition = 使用哪个分区；默认使用所有分区
setting-rate = 单位时间的消息数，例如 100/s 或 30/m；不写则生产者只在 `produce` 时发送
setting-count = 按该速率总共发送的消息数
setting-start = 消费者从哪里开始：偏移量 0，或最新的偏移量
setting-record-size = 每条消息的字节数
setting-log-load-time = broker 启动时加载日志所需的时间
setting-log-recovery-rate = 非正常关闭后，每个线程重读日志的速度，如 100MB/s；默认不耗时
setting-num-recovery-threads-per-data-dir = 每个目录同时恢复多少个日志，速度各为 `log.recovery.rate`
setting-disk-size = 每个日志目录可存放多少日志，如 20MB；默认不限
setting-throttle = 为迁移限流，同 kafka-reassign-partitions.sh 的 --throttle
setting-leader-replication-throttled-rate = broker 上列出的副本发送速率超过此值时，ISR 之外的 follower 得不到数据
setting-follower-replication-throttled-rate = broker 上列出的副本接收速率超过此值时，其中落后的副本不拉取
setting-leader-replication-throttled-replicas = 作为 leader 时被限流的副本
setting-follower-replication-throttled-replicas = 作为 follower 时被限流的副本
setting-power-loss-takes = 断电时丢失哪些未刷盘的消息：some 随机一部分，all 全部
setting-fetch-send-time = broker 发送拉取响应所需的时间；发送时才读取消息
setting-latency = 请求或响应单程所需的时间
setting-jitter = 随机增加的延迟，每个请求或响应最多这么久
setting-bandwidth = 每条链路的带宽，例如 1MB/s；默认不限
setting-wait = 何时重启下一个 broker：上一个恢复同步之后，或上一个启动后经过这段时间
setting-by = 每次重启一个 broker，还是同一机架的所有 broker
setting-eligible-leader-replicas-version = 1：低于 min.insync.replicas 时离开 ISR 的副本仍有资格当 leader（KIP-966）

## Switches between rules (feature NAME=off)

setting-eligible-leader-replicas = 低于 min.insync.replicas 时离开 ISR 的副本仍有资格当 leader（KIP-966）
setting-maximal-isr = leader 只是提议加入 ISR 的副本，高水位也会等待（KIP-497）
setting-pending-shrink-counts-old-isr = 将要离开 ISR 的副本，在控制器同意之前仍然计入（KIP-497）
setting-high-watermark-waits-for-caught-up = 高水位等待 ISR 之外已追上的副本（KAFKA-4485）
setting-high-watermark-frozen-below-min-isr = ISR 小于 min.insync.replicas 时，高水位停住（KIP-966）
setting-at-log-end-is-in-sync = 位于 leader 日志末尾的 follower 永远算同步
setting-isr-join-needs-epoch-start = follower 到达 leader epoch 起点后才能加入 ISR（KAFKA-7128）
setting-leader-checks-isr-members = leader 把 follower 纳入 ISR 前先查看自己的元数据（KIP-841）
setting-controller-checks-isr-members = 控制器检查被提议的 ISR 的每个成员（KIP-841）
setting-isr-members-must-be-active = 被隔离或正在关闭的 broker 不得加入 ISR（KIP-841）
setting-isr-members-checked-by-epoch = 按 broker epoch 检查 ISR 成员（KIP-903）
setting-registration-refused-while-session-lives = broker 重新启动后，旧会话结束之前不能注册
setting-registration-waits-for-session = 即使 broker 已被隔离，例如正常关闭之后，旧会话结束之前也不能注册（4.0）
setting-new-controller-skips-fenced = 新控制器只为未被隔离的 broker 建立会话（KAFKA-19130）
setting-voters-ask-before-elections = 控制器在选举前先互相询问自己能否当选（KIP-996）
setting-leader-without-majority-resigns = 失去多数的活动控制器会辞任（KAFKA-15489）
setting-replicas-have-directories = 控制器知道每个副本的日志目录（KIP-858）
setting-last-isr-member-stays-without-elr = 没有 ELR 时，ISR 的最后一个成员留在其中
setting-unclean-leader-is-alone-in-isr = unclean 选举之后，ISR 中只有新 leader
setting-new-leader-bumps-leader-epoch = 新 leader 使用新的 leader epoch
setting-losing-leader-bumps-leader-epoch = 分区失去 leader 时，leader epoch 也会增加
setting-dropping-replicas-bumps-leader-epoch = 移除副本时 leader epoch 增加，即使 leader 不变
setting-isr-change-keeps-leader-epoch = ISR 变更不改变 leader epoch（KAFKA-15021）
setting-elr-only-below-min-isr = ISR 足够大时 ELR 为空（KIP-966）
setting-elr-keeps-its-members = ELR 的成员在后续变更中保留（KIP-966）
setting-elr-takes-only-who-leaves = 只有在同一次变更中离开 ISR 的副本才进入 ELR（KIP-966）
setting-unclean-shutdown-leaves-elr = 非正常关闭后返回的 broker 离开 ELR（KIP-966）
setting-last-known-leader-is-noted = 控制器会记下分区最后的 leader（KIP-966）
setting-last-known-leader-may-lead = ISR 与 ELR 都为空时，最后的 leader 可以再次当选（KIP-966）
setting-truncates-on-fetch = follower 在拉取时发现日志不一致，就截断（KIP-595）
setting-truncation-asks-own-epochs = follower 截断前先在自己的日志中查找 leader 给出的 epoch（KIP-279）
setting-starts-at-log-end = 有 leader epoch 的 follower 从日志末尾而不是高水位开始（KIP-595）
setting-controller-checks-partition-epoch = 控制器拒绝基于分区旧状态的提议
setting-unfencing-elects-leaders = 可任 leader 的 broker 解除隔离时，无 leader 的分区选出 leader
setting-duplicates-are-recognised = 幂等生产者已在日志中的批次不再写入
setting-ignores-newer-batches = follower 忽略比自己的 leader epoch 更新的批次（KAFKA-18723）
setting-reassignment-needs-added-only = 新增的副本都进入 ISR 后重分配即完成（KAFKA-19975）
setting-exponential-backoff = 重试按指数退避（KIP-580）
setting-kraft = 控制器自己保存元数据日志；关闭时由 ZooKeeper 保存，由某个 broker 担任控制器（KIP-500）
setting-alter-partition = leader 向控制器申请 ISR 变更，而不是直接写入 ZooKeeper（KIP-497）
setting-control-requests-carry-broker-epoch = broker 担任的控制器发出的请求携带接收者的 broker epoch（KIP-380）
setting-isr-changes-are-notified = 把 ISR 写入 ZooKeeper 的 leader 会通知控制器（0.9）
setting-elects-in-assignment-order = broker 担任的控制器按副本分配顺序而不是 ISR 顺序选举（0.8.2）
setting-takeover-removes-dead-replicas = broker 成为控制器时，把已宕机的 broker 移出所有 ISR（2.3）
setting-isr-is-never-emptied = 使用 ZooKeeper 时，即使允许 unclean 选举，最后一个成员也留在 ISR 中（1.1）
setting-lag-by-time-only = 只按时间判断 follower 是否落后，不看 replica.lag.max.messages（KIP-16）
setting-caught-up-by-previous-fetch = 到达上次拉取时日志末尾的 follower 视为当时已追上（KAFKA-4485）
setting-isr-checked-twice-a-lag = leader 每隔半个 replica.lag.time.max.ms 检查一次有没有落后的成员（0.10.2）
setting-min-isr-capped-by-replicas = min.insync.replicas 不会超过实际副本数（3.7）
setting-acks-all-waits-for-high-watermark = acks=all 等待高水位，而不是计数副本（0.8.2）
setting-acks-are-all-one-or-none = acks 只能是 0、1 或 all，不能是任意副本数（KAFKA-1697）
setting-leader-epoch-cache = 日志会记下每个 leader epoch 的起点，因此 follower 不必截断到高水位（KIP-101）
setting-epoch-entry-on-election = 新 leader 立即记下其 epoch 的起点，而不是等到第一条消息（KAFKA-7415）
setting-older-epoch-ends-at-first-entry = 比日志中所有 epoch 都旧的 epoch，在日志中第一个 epoch 的起点结束（2.0.1）
setting-requests-fenced-by-leader-epoch = 拉取请求带有 leader epoch，处于其他 epoch 的 broker 会拒绝（KIP-320）
setting-consumers-check-positions = 消费者用新 leader 的日志检查自己的位置（KIP-320）
setting-latest-offset-waits-for-epoch-start = 高水位到达 epoch 起点前不返回最新偏移量（KIP-207）
setting-consumers-read-from-followers = 消费者可以从 follower 读取（KIP-392）
setting-follows-anew-in-every-epoch = follower 在每个 leader epoch 重新开始（2.1）
setting-follows-anew-after-skipped-epoch = follower 至少在错过某个 leader epoch 之后重新开始（2.0.1）
setting-survives-out-of-range = 日志比 leader 长的 broker 截断而不是停止（2.0.1）
setting-errors-name-the-leader = 错误响应同时告知当前 leader（KIP-951）
setting-isr-in-ascending-order = leader 按升序提议 ISR，而不是按副本加入的顺序（4.2）
setting-unclean-election-by-config = unclean.leader.election.enable 在 KRaft 中同样生效（KAFKA-12670）
setting-last-known-leader-noted-on-loss = 控制器在失去 leader 时就记下它，而不是等到 ISR 为空（KAFKA-19522）
setting-last-known-leader-must-be-acceptable = 最后的 leader 只有在可以担任时才会再次当选；4.0 不做这项检查
setting-heartbeats-time-out-within-session = 没有响应的心跳在会话结束前就被放弃（KAFKA-14392）
setting-heartbeats-time-out-after-interval = 心跳在一个间隔后被放弃；关闭时为半个会话之后
setting-sessions-checked-periodically = 控制器定期检查已结束的会话；关闭时立即发现
setting-commits-answer-metadata-fetches = 有多个控制器时，broker 立即得知变更；关闭时最多晚 500 ms（KIP-1166）
setting-lost-election-waits-for-timeout = 落选的控制器等到选举超时；关闭时等待一段随机的退避时间
setting-producers-have-delivery-timeout = 批次在 delivery.timeout.ms 后失败；关闭时，等待发送超过 request.timeout.ms 即失败（KIP-91）
setting-many-in-flight-are-refused = 默认幂等的生产者不得有超过 5 个未响应的请求；关闭时，它会改为非幂等
setting-producers-retry-after-gap = leader 缺少之前的批次时，幂等生产者会重试当前批次；关闭时该批次失败（KIP-360）
setting-producers-report-timeouts = 最后一次请求没有响应的批次以 REQUEST_TIMED_OUT 失败；关闭时为 NETWORK_EXCEPTION
setting-accepted-isr-advances-high-watermark = 控制器接受缩小的 ISR 后，高水位立即推进；关闭时要等下一次写入或拉取
setting-elects-most-up-to-date = 控制器按心跳上报的日志末尾选出 ISR 中日志最长者；任何 Kafka 都不这样做
setting-known-metadata-keep-proposal = 一种可能的修复：leader 已知的元数据不会取消它提议的 ISR
setting-leader-learns-minimum-first = 一种可能的修复：leader 先应用新的 min.insync.replicas，再应用之后的 ISR
setting-elr-drops-removed-replicas = 一种可能的修复：从分区移除的副本同时离开 ELR
setting-retention-ms = 日志段的最后一条消息超过这个时长后，该段被删除；-1 表示不限
setting-retention-bytes = 每个分区至少保留多少字节，按整个日志段删除；-1 表示不限
setting-segment-ms = 经过多久后开始新的日志段
setting-segment-bytes = 一个日志段的大小上限
setting-log-retention-ms = 未设置 retention.ms 的主题所用的值
setting-log-retention-minutes = 同上，以分钟计；设置了 log.retention.ms 时不起作用
setting-log-retention-hours = 同上，以小时计；设置了另外两者之一时不起作用
setting-log-retention-bytes = 未设置 retention.bytes 的主题所用的值
setting-log-retention-check-interval-ms = broker 多久检查一次要删除的日志段
setting-log-roll-ms = 未设置 segment.ms 的主题所用的值
setting-log-roll-hours = 同上，以小时计；设置了 log.roll.ms 时不起作用
setting-log-segment-bytes = 未设置 segment.bytes 的主题所用的值
setting-offsets-topic-replication-factor = 创建 __consumer_offsets 时的副本数
setting-offsets-topic-num-partitions = __consumer_offsets 的分区数；消费者组存放在哪个分区由组名决定
setting-offsets-commit-timeout-ms = 协调器等待偏移量提交完成复制的时长
setting-group-initial-rebalance-delay-ms = 原本为空的消费者组等待更多成员的时长
setting-group-consumer-session-timeout-ms = group.protocol=consumer 时，成员沉默多久后被移除
setting-group-consumer-heartbeat-interval-ms = group.protocol=consumer 时，成员发送心跳的间隔
setting-group-id = 消费者所属的组；组内成员分担分区并提交偏移量
setting-group-protocol = 消费者组再均衡的方式：`classic` 让所有成员停下，`consumer` 逐个转移分区（KIP-848）
setting-session-timeout-ms = 成员沉默多久后被移出消费者组
setting-group-min-session-timeout-ms = 成员可以要求的最短 session.timeout.ms
setting-ack-timeout-ms = leader 等待 follower 的最长时间，不设置时等于 request.timeout.ms；librdkafka 称之为 request.timeout.ms
setting-heartbeat-interval-ms = 成员发送心跳的间隔；它从心跳的响应得知再均衡
setting-max-poll-interval-ms = 应用两次 poll 之间最多可隔多久，超过后成员退出消费者组
setting-max-poll-records = 一次 poll 最多返回多少条消息
setting-enable-auto-commit = 客户端是否自动提交偏移量；否则由应用在每次 poll 之后提交
setting-auto-commit-interval-ms = 自动提交的间隔
setting-default-api-timeout-ms = commitSync 尝试多久后放弃
setting-client = 客户端库，连同它的默认值、参数名和规则
setting-commit = 应用何时自行提交偏移量：处理完一次 poll 的消息之后、之前、仅在脚本要求时，或在输出所在的事务中
setting-commit-epoch = 提交的偏移量是否带有 leader epoch，使下一个成员能发现截断
setting-process-time = 应用处理一条消息所需的时间
setting-poll-timeout = 应用传给 poll 的超时时间
setting-enable-auto-offset-store = librdkafka：消息一交给应用就计入下次提交，还是处理完才计入
setting-new-group-coordinator = 组协调器不论 ISR 大小都会写入，其所有响应都等待高水位（4.0）
setting-commits-wait-for-high-watermark = 高水位越过消费者组的提交之后，才确认该提交
setting-offsets-topic-needs-its-replicas = 副本数达不到要求时不创建 __consumer_offsets（KIP-115）

## Statements and actions of the script language, as the editor explains them

word-default = { $values }；默认 { $default }
word-highwater = 脚本语言的版本
word-kafka = 要模拟的 Kafka 版本
word-seed = 换一个数字，随机结果就不同
word-brokers = broker 及其参数：brokers 1..3 key=value
word-broker = broker 及其参数：brokers 1..3 key=value
word-zookeeper = ZooKeeper 的设置（仅限需要它的版本）
word-controller = 控制器的参数
word-controllers = 多个控制器，由它们选出活动控制器：101..103
word-cluster = 所有 broker 与控制器的参数
word-feature = 集群的功能
word-topic = 主题：topic orders replicas=[1,2,3]
word-producer = 生产者：producer web acks=all rate=100/s
word-consumer = 消费者：consumer audit
word-network = 所有链路
word-link = 单条链路：link broker 1 <-> broker 2 latency=50ms
word-startup = broker 如何启动，例如加载日志的时间
word-at = 何时发生什么：at 2s crash broker 2
word-run = 运行多久
word-expect = 检查结果的断言：expect leader of orders/0 = 3 at 12s
word-ask = 向读者提问：ask "Who leads?" broker 3 at 5s
word-crash = 杀死进程；已写入的数据仍在（kill -9）
word-power-loss = 机器断电；尚未刷盘的数据可能丢失
word-stop = 正常关闭：broker 先移交它领导的分区
word-start = 重新启动进程
word-pause = 暂停进程，例如长时间的垃圾回收
word-resume = 结束暂停
word-wipe = 给已停止的 broker 换上空磁盘
word-truncate = 截断离线 broker 的一个日志：truncate orders/0 to 5 on broker 2
word-delete = 让已停止的 broker 像崩溃后一样启动：delete clean-shutdown file of broker 2
word-roll = 滚动重启，逐个重启 broker：roll brokers 1..5
word-fail = 日志目录的磁盘故障：fail log dir d1 of broker 2
word-replace = 为日志目录换上空磁盘，broker 下次启动时使用
word-fill = 其他文件占满磁盘：fill disk of broker 2
word-free = 腾出空间，供 broker 下次启动时使用：free disk of broker 2
word-cut = 请求与响应一直滞留，直到链路恢复：cut broker 1 -> broker 2
word-heal = 让链路、磁盘或 broker 恢复
word-slow = 让链路、磁盘或 broker 变慢：slow disk of broker 2 latency=200ms
word-elect = 选举 leader：elect preferred orders/0
word-reassign = 重分配副本：reassign orders/0 [4,5]
word-set = 在集群运行时更改参数
word-unset = 恢复参数的默认值
word-produce = 立即发送消息
word-rate = 改变速率：rate web 50/s、rate web off
word-consume = 让消费者开始或停止读取
word-commit = 消费者组的成员提交偏移量，或生产者提交事务
word-begin = 事务生产者开始一个事务
word-abort = 事务生产者中止它的事务
word-create = 创建主题

## Comparison with other ways to replicate a log

compare-own-acks = acks={ $acks }（因生产者而异）
compare-quorum = 多数派（Raft）
compare-asynchronous = 主从异步复制
compare-synchronous = 主从同步复制
compare-not-for-raft = `{ $action }` 对 Raft 不起作用：它没有对应的操作
compare-monitor-fault = `{ $action }` 影响 Kafka 的控制器和主从方案的监控节点；多数派方案两者都没有
compare-share = 生产者 { $producer } 写入 { $partitions } 个分区；在 Raft 中，每 { $partitions } 条消息有一条写入此分区
compare-other-partitions = 请求数包含全部 { $count } 个分区
compare-cut-short = 一次运行在 { $time } 达到事件上限，数字只到此为止
compare-no-consumers = 不含消费者：它们的拉取不计入请求数
compare-scheme = 方案
compare-title = { $partition }，副本在 broker { $brokers }：{ $length } 内 { $records } 条消息，种子 { $seed }
compare-written = * 脚本中的设置
compare-column-acked = 已确认
compare-column-refused = 被拒
compare-column-timed-out = 超时
compare-column-pending = 未响应
compare-column-lost = 丢失
compare-column-stalled = 停滞
compare-column-p50 = p50
compare-column-p99 = p99
compare-column-messages = 请求/条
compare-column-copies = 副本

## Errors and warnings about a script: what is wrong

problem-unclosed-quote = 引号没有结束
problem-unclosed-bracket = 这个 `[` 缺少对应的 `]`
problem-curly-quote = `{ $found }` 是弯引号
problem-full-width = `{ $found }` 是全角字符
problem-sign-in-value = `{ $found }` 是这个值的一部分
problem-invisible = 这里有一个看不见的字符 { $code }
problem-second-block = 这是 Markdown 的代码块标记，而一个脚本只能有一个代码块
problem-crowded-fence = 语句和 Markdown 的代码块标记在同一行
problem-id-too-large = `{ $found }` 太大：编号最大为 65535
problem-unknown-statement = 没有 `{ $word }` 这种语句
problem-missing = 这里缺少 { $wanted }
problem-role = { $found } 在运行中可能改变，请写 broker 的编号
problem-wrong = 这里应为 { $wanted }，而不是 `{ $found }`
problem-unexpected = `{ $found }` 不应出现在这里
problem-unknown-action = 没有 `{ $word }` 这种操作
problem-unknown-measure = 断言不支持 `{ $words }`
problem-too-long = `{ $found }` 太长：上限是 1000h
problem-bad-duration = `{ $found }` 不是时间
problem-for-does-not-go = `{ $word }` 不能带 `for`
problem-unknown-name = { $thing } `{ $name }` 不存在
problem-unknown-rack = 机架 `{ $name }` 不存在
problem-no-racks = 集群没有机架
problem-duplicate-name = 第 { $line } 行已有 { $thing } `{ $name }`
problem-duplicate-statement = 第 { $line } 行已有 `{ $word }`
problem-illegal-name = `{ $name }` 不能作为 { $thing } 的名称
problem-only-partition = 主题 `{ $topic }` 没有分区 { $partition }，只有分区 0
problem-no-such-partition = 主题 `{ $topic }` 没有分区 { $partition }，只有 0 到 { $last }
problem-needs-topic = 这里需要写明是哪个主题，因为脚本中有多个
problem-no-topic-yet = 还没有可用的主题
problem-not-possible-for = 不能对这个 { $thing } 执行 `{ $verb }`
problem-rack-without-brokers = `{ $verb }` 只适用于 broker，而这个机架只有控制器
problem-self-link = 链路的两端必须不同
problem-too-many-partitions = 分区过多，最多 { $limit } 个
problem-too-many-links = 链路太多：上限是 { $limit }
problem-too-many-records = 消息过多（{ $wanted } 条），一次运行最多 { $limit } 条
problem-too-many = { $thing } 过多，最多 { $limit } 个
problem-unknown-key = 没有 `{ $key }` 这个参数
problem-other-name = `{ $key }` 是 `{ $java }` 在 librdkafka 中的名称
problem-of-other-client = `{ $key }` 是 librdkafka 的参数，而该客户端不是 librdkafka
problem-key-not-here = `{ $key }` 不是 { $statements } 的参数
problem-bad-value = `{ $key }` 不能是 `{ $value }`，应为 { $wanted }
problem-duplicate-key = `{ $key }` 写了两次
problem-not-dynamic = 集群运行时不能更改 `{ $key }`
problem-not-per-broker = `set broker` 只能更改限流速率；`{ $key }` 请用 `set cluster`
problem-unused-value = `{ $key }` 被忽略：不能是 `{ $value }`，应为 { $wanted }
problem-half-throttle = 还要设置 `{ $missing }`，`{ $key }` 才会限流
problem-removed-key = Kafka 已没有 `{ $key }`：最后支持它的版本是 { $until }
problem-ignored-key = Kafka 有 `{ $key }`，但 Highwater 不模拟它
problem-harmless-keys = 未模拟，真实集群的结果可能不同：{ $keys }
problem-key-since = Kafka { $kafka } 没有 `{ $key }`：它从 Kafka { $since } 开始才有
problem-key-until = Kafka { $kafka } 没有 `{ $key }`：Kafka { $until } 是最后一个支持它的版本
problem-too-few-brokers = { $replicas } 个副本需要 { $replicas } 个 broker，但只有 { $brokers } 个
problem-replica-twice = broker { $broker } 列出了两次
problem-uneven-replicas = 同一主题的每个分区必须有同样多的副本
problem-partitions-disagree = `replicas` 列出了 { $lists } 个分区，而不是 { $partitions } 个
problem-replicas-and-factor = `replicas` 已经说明了副本数
problem-min-isr-beyond-replicas = { $min } 大于副本数（{ $replicas }）：Kafka 按 { $replicas } 处理
problem-min-isr-refuses-writes = { $min } 大于副本数（{ $replicas }）：3.7 之前的 Kafka 会拒绝所有 acks=all 的写入
problem-after-end = 这个时间在运行结束之后
problem-broker-is-running = 这个操作不起作用：broker { $broker } 此时正在运行
problem-no-topic = 没有主题，因此没有任何复制
problem-sends-nothing = 这个生产者不发送任何消息
problem-lone-broker = 这里只有一个 broker，编号为 { $broker }
problem-same-rack = 分区 { $partition } 有多个副本在同一机架，而另一个机架没有副本
problem-min-isr-of-brokers = 启用 ELR 时，Kafka 会忽略 broker 的 min.insync.replicas
problem-two-controllers = 两个控制器不能容忍任何故障：少了任何一个都不足多数
problem-language-version = 脚本语言没有版本 { $found }，只有版本 1
problem-no-controller-here = Kafka { $kafka } 没有独立的控制器：由其中一个 broker 兼任
problem-one-log-dir-here = 对 Kafka { $kafka }，Highwater 只模拟每个 broker 一个日志目录
problem-no-zookeeper-here = Kafka { $kafka } 不使用 ZooKeeper
problem-unknown-generation = Highwater 不支持 Kafka { $version }
problem-wrong-subject = 这里需要 { $thing }
problem-needs-subject = 这里需要写明是哪个 { $thing }
problem-needs-partition = 主题 `{ $topic }` 有多个分区，请写明是哪个
problem-needs-broker = 这里需要写明 broker，例如 `on broker 2`
problem-no-broker-here = 这个值在每个 broker 上都相同，请去掉 `on broker`
problem-no-time-here = 这个值在运行结束时才知道，请去掉 `at`
problem-wrong-comparison = 不能这样比较：`<` 和 `>` 用于数字和时间，`include` 和 `exclude` 用于列表和错误
problem-checked-after-end = 无法在 { $time } 检查：运行在 { $end } 就结束了
problem-unknown-error = Highwater 不认识错误 `{ $name }`，因此无法检查
problem-idempotence-needs-acks-all = 幂等生产者需要 `acks=all`
problem-idempotence-needs-retries = 幂等生产者需要允许重试
problem-idempotence-needs-few-in-flight = 幂等生产者最多只能有 5 个未响应的请求
problem-idempotence-turned-off = 未响应的请求超过 5 个时，该生产者不再幂等，重试可能导致消息重复或乱序
problem-delivery-timeout-too-short = `delivery.timeout.ms` 不得小于 `linger.ms` 与 `request.timeout.ms` 之和
problem-fetch-wait-beyond-lag = `replica.fetch.wait.max.ms` 不得大于 `replica.lag.time.max.ms`
problem-fetch-wait-beyond-socket-timeout = `replica.fetch.wait.max.ms` 不得大于 `replica.socket.timeout.ms`
problem-no-offsets-topic = 消费者组都无法工作：`__consumer_offsets` 需要 { $replicas } 个 broker，但只有 { $brokers } 个
problem-needs-group = `{ $what }` 对不属于消费者组的消费者不起作用
problem-mixed-protocols = 不模拟混用两种协议的消费者组，因此 `{ $group }` 的所有成员都使用第一个成员的协议
problem-no-consumer-protocol = Kafka { $kafka } 没有 `group.protocol=consumer`，因此该成员使用 `classic`
problem-commits-twice = `commit` 取代自动提交：请删除它或 `enable.auto.commit=true`
problem-client-of-offsets-topic = `__consumer_offsets` 归组协调器使用：请为该客户端指定其他主题
problem-client-of-transactions-topic = `__transaction_state` 归事务协调器使用：请为该客户端指定其他主题
problem-unused-transactions-partition = `__transaction_state` 的分区 { $partition } 不存放任何事务 id，因此不被模拟；被模拟的有：{ $used }
problem-no-transactions-topic = 事务都无法开始：`__transaction_state` 需要 { $replicas } 个 broker，但只有 { $brokers } 个。请调低 `transaction.state.log.replication.factor`
problem-transactions-need-idempotence = 这个参数排除了幂等性，带有 `transactional.id` 的真实生产者无法启动；这里该生产者不使用事务
problem-needs-transactions = `{ $what }` 对不使用事务的生产者没有作用；它需要 `transactional.id` 和幂等性
problem-follows-input = `{ $what }` 不能与 `input` 同用：这个生产者随它的成员一起写入、提交、停止和崩溃
problem-bad-input = `input` 必须是带有 `group.id` 且没有其他输出的消费者
problem-output-loop = 这个输出会再次成为它自己的输入；请写入其他主题
problem-no-transactional-output = `commit=transaction` 需要一个带有 `transactional.id`、并以这个消费者为 `input` 的生产者
problem-session-too-short = 会话短于 `group.min.session.timeout.ms={ $least }` 的成员，Kafka 不允许加入；请调高会话或调低这个下限
problem-heartbeat-beyond-session = `heartbeat.interval.ms` 不小于 `session.timeout.ms` 时，真实的消费者无法启动
problem-set-by-brokers = 使用 `group.protocol=consumer` 时，带有 `{ $key }` 的真实消费者无法启动；请在 broker 上设置 `group.consumer.{ $key }`
problem-unused-offsets-partition = `__consumer_offsets` 的分区 { $partition } 不存放任何消费者组，因此不被模拟；被模拟的有：{ $used }

## Errors and warnings about a script: what to write instead

fix-nodes = `broker 2`、`rack a`、`controller`、`zookeeper`、`producer web`、`consumer audit` 或 `all`
fix-rack-line = 把 broker 放进机架：`brokers 1..2 broker.rack={ $name }`
fix-racks = 现有的机架：{ $names }
fix-zone = Kafka 把可用区和机房都称为机架：请写 `rack a`
fix-say-when = 请写明何时发生：`at 2s { $word } ...`
fix-did-you-mean = 你想写的是 `{ $name }` 吗？
fix-statements = 每行的开头可以是：{ $statements }
fix-actions = 可用的动作：{ $actions }
fix-measures = 可以检查：{ $words }
fix-longest = 请写一个更短的时间
fix-invisible = 请删除它，或重新输入这个词
fix-second-block = 只保留一个代码块；整篇文档请用 `highwater docs` 或 `highwater lesson`
fix-crowded-fence = 请删除代码块标记
fix-secret = `***` 隐藏了密码或密钥。请删除它：运行用不到它
fix-smaller-ids = 编号最大为 65535：请改为从 1 开始给 broker 编号
fix-run-longer = 请选一个更早的时间，或者写 `run { $time }`
fix-take-down-first = 请先让它离线，例如用 `crash broker { $broker }`
fix-replication-factor = 要 { $count } 个副本，请写 `replication.factor={ $count }`
fix-say-unit = 请写明单位：`{ $found }s` 或 `{ $found }ms`
fix-say-rate = 请写明单位：`{ $found }/s`
fix-units = 请使用单位 us、ms、s、m 或 h：`2s`、`1.5s`、`300ms`
fix-key-value = 参数要写成 `key=value`
fix-role = 写当时是 { $found } 的 broker，例如 `broker 1`
fix-belongs = 请写在以 { $statements } 开头的行
fix-idempotence-off = 要有更多请求，请写 `enable.idempotence=false`
fix-idempotence-left-out = 不写 `enable.idempotence`，Kafka 会自动关闭它
fix-names = 可用字母、数字、`.`、`_` 和 `-`，最多 249 个字符
fix-instead = 请改用 `{ $instead }`
fix-of-other-client = 加上 `client=librdkafka`
fix-three-controllers = 请使用三个，例如 `controllers 101..103`
fix-topic-name = `topic=NAME`
fix-topic-line = `topic orders replicas=[1,2,3]`
fix-add-rate = 加上发送速率，例如 `rate=50/s`，或用 `produce` 让它发送
fix-min-isr-of-controller = 为整个集群设置：`controller min.insync.replicas={ $min }`，或为主题设置
fix-spread = 让 Kafka 把副本分散到各个机架：`partitions={ $partitions } replication.factor={ $factor }`
fix-no-controller-here = 控制器的参数写在 `brokers` 上，元数据存储的参数写在 `zookeeper` 上；id 最小的 broker 是第一个控制器
fix-one-log-dir-here = 要有多个，请选择 Kafka 3.7 或更新版本的 KRaft 模式（KIP-858）
fix-no-zookeeper-here = 请写 `controller`
fix-generations = 请选择：{ $versions }
fix-offsets-replicas = 增加 broker，或加上 `cluster offsets.topic.replication.factor={ $brokers }`
fix-group-id = 给该消费者加上 `group.id=NAME`

## What a script should have at some place, as part of an error

wanted-statement = 语句
wanted-duration = 时间
wanted-number = 整数
wanted-version = 版本，例如 4.3
wanted-rate = 速率，例如 100/s，最多 100000/s，或 `off`
wanted-name = 名称
wanted-key = 参数的名称
wanted-setting = `key=value`
wanted-value = 值
wanted-broker-ids = broker 的编号，可写多个，例如 1..3
wanted-broker-id = broker 的编号
wanted-records = 消息数（1 到 1000000）
wanted-node = 节点
wanted-arrow = `->` 或 `<->`
wanted-slowness = `by 10`，或 `<-> all latency=200ms` 这样的链路
wanted-action = 动作
wanted-election-kind = `preferred` 或 `unclean`
wanted-topic = 主题名称
wanted-partition = 分区，例如 orders/0
wanted-replicas = broker 列表，例如 [4,5]，或 `cancel`
wanted-config-target = `topic NAME`、`broker ID` 或 `cluster`
wanted-measure = 断言的内容
wanted-comparison = `=`、`!=`、`<`、`<=`、`>`、`>=`、`include` 或 `exclude`
wanted-expected-value = 数字、列表（例如 [2,3]）、时间、错误或 `none`
wanted-question = 引号中的问题
wanted-log-dir = 日志目录
wanted-disk = `disk of` 或 `log dir NAME of`
wanted-word-topic = `topic`
wanted-word-of = `of`
wanted-words-log-dir = `log dir`
wanted-latency = `latency=`
wanted-rack = 机架名称
wanted-word-on = `on`
wanted-word-to = `to`
wanted-word-transaction = `transaction`
wanted-words-shutdown-file = `clean-shutdown file`

## What a name can stand for, as part of an error

thing-broker = broker
thing-controller = 控制器
thing-topic = 主题
thing-producer = 生产者
thing-consumer = 消费者
thing-node = 节点
thing-replica = 副本
thing-log-dir = 日志目录
thing-action = 动作
thing-group = 消费者组

## What values a setting takes

value-bool = `true` 或 `false`
value-switch = `on` 或 `off`
value-count-to = { $min } 到 { $max } 的整数
value-count = 不小于 { $min } 的整数
value-bytes = 不小于 { $min } 字节的大小，例如 16384 或 16kB
value-millis = 毫秒数，或时间，例如 10s
value-millis-above-0 = 大于 0 的毫秒数，或时间，例如 10s
value-seconds = 秒数，或时间，例如 5m
value-duration = 时间，例如 5ms
value-wait = `isr`，或时间，例如 30s
value-rate = 速率，例如 100/s，最多 100000/s
value-bandwidth = 每秒的大小，例如 1MB/s
value-throttled = `*`，或成对的分区和 broker，如 0:1,0:2
value-acks = `all`、`1` 或 `0`
value-text = 一个词
value-names = 1 到 { $max } 个不同的名称，如 d1,d2
value-replicas = broker 列表，例如 [1,2,3] 或 [[1,2,3],[2,3,1]]
value-or-none = { $limit }，或 -1 表示不限

## Real clusters, in charts

chart-unknown = 未知
chart-silent = 无日志
chart-falls-silent = { $node } 不再写日志
chart-known-offsets = 日志中给出的 LEO
chart-no-known-offsets = 这段时间没有相关的行
chart-truncates-to = { $broker } 从 { $offset } 开始截断

## Incidents: what a real cluster's logs say

incident-nothing-known = 这些行都不是 Highwater 认识的日志
incident-nothing-then = 这段时间的日志里没有 Highwater 认识的行
incident-other-times = 请用 --from 和 --to 选择其他时间
incident-needed-files = 请提供每个节点的 server.log、state-change.log 和 controller.log
incident-no-states = 这些行里没有 leader 或 ISR
incident-reading = 正在读取日志
incident-broker = broker { $id }
incident-controller = 控制器 { $id }
incident-some-broker = 某个 broker
incident-metadata-log = 元数据日志
incident-and-more = { $first } 及另外 { $count } 个
incident-lost = { $partitions } 丢失了已提交的消息。
incident-may-be-lost = { $partitions } 可能丢失了消息。
incident-no-loss = 这些日志中没有已提交消息丢失的迹象。
incident-first-read = 最先发生的事（{ $time }）：{ $what }。
incident-first-by = 最先发生的事（不晚于 { $time }）：{ $what }（推断）。
incident-happened = { $time }，{ $what }。
incident-first-inferred = 最先发生的事（约 { $time }，推断）：{ $what }。
incident-first-between = 最先发生的事（{ $from } 到 { $to } 之间，推断）：{ $what }。
incident-out-before = 在日志开始之前，{ $node } 已离开 { $partitions } 的 ISR。
incident-failed-over = 那时 { $partitions } 已切换到另一个 leader。
incident-leaderless = { $partitions } { $length } 没有 leader。
incident-no-working-leader = { $partitions } { $length } 没有可用的 leader（推断）。
incident-below-minimum = { $partitions } 的同步副本曾少于 `min.insync.replicas`，{ $length }。
incident-for-up-to = 最长累计 { $length }
incident-for-as-far-as-shown = 就日志所见累计 { $length }
incident-for-a-time = 这些行没有给出时长
incident-meanwhile = 在 { $partition } 最长的一次中断期间：{ $failures }。
incident-at = { $what }（{ $time }）
incident-at-about = { $what }（约 { $time }，推断）
incident-line = 第 { $number } 行
incident-lacks-servers = 从这些日志无法判断是否丢失了消息：找到的 { $nodes } 的 server.log 内容太少。
incident-lacks-elections = 从这些日志无法判断是否丢失了消息：没有找到任何分区的 leader 选举。选举记录在每个 broker 的 state-change.log 里。
incident-lacks-changes = 从这些日志无法判断是否丢失了消息：Highwater 没能还原 leader 和 ISR 的每一次变更。每个节点完整的 state-change.log 或元数据日志的导出可能有帮助。
incident-lacks-lines = 从这些日志无法判断是否丢失了消息。已知的行没有显示丢失，但还有一些行 Highwater 无法判断。
incident-lacks-failure = 从这些日志无法判断是否丢失了消息：日志没有说明 { $node } 是如何故障的。请加上它更早的文件。
incident-not-understood = Highwater 没有理解的警告和错误：{ $count } 条，列在下面。
incident-short-leader = { $time }，{ $node } 成为 { $partition } 的 leader，而它的日志止于偏移量 { $to }。此后至少有 { $count } 条消息已提交。
incident-too-few-brokers = 无法创建 `{ $topic }`（最后一次：{ $time }）：它需要 { $factor } 个副本，而存活的 broker 只有 { $brokers } 个。请启动更多 broker，或降低它的副本数。
incident-no-commits = { $partitions } 因同步副本不足而拒绝写入，所以它负责的消费者组无法提交。
incident-too-large = { $node } 上 { $partition } 的日志拒绝了一个 { $size } 字节的批次：它的上限是 { $limit }。请比较各 broker 的 `message.max.bytes`。
incident-removed-nothing = { $partition } 的截断没有删除任何内容。
incident-one-fits = 重放的三种故障中，只有一种得到这些日志中的变更：{ $fault }。
incident-several-fit = 日志没有说明原因。在重放中，以下每种故障都得到同样的变更：{ $faults }。
incident-guess-link = { $from } 无法连接 { $to }
incident-guess-disk = { $nodes } 的磁盘变慢
incident-drops = { $node } 同时移除了 { $count } 个 follower，所以应怀疑这个 leader 或通往它的网络
incident-no-answer = { $node } 没有应答另外 { $count } 个节点
incident-stalled = { $node } 停顿了 { $length }
incident-unanswered = { $node } 得不到 { $other } 的应答
incident-no-disks = { $node } 因所有日志目录都已故障而自行停止
incident-gives-up = { $node } 在出错后停止复制一个分区
incident-no-zookeeper = { $node } 得不到 ZooKeeper 的应答
incident-has-zookeeper = { $node } 重新连上了 ZooKeeper
incident-resigns = { $node } 不再是活动控制器
incident-changing-controller = 从 { $from } 到 { $to }，活动控制器 { $count } 次失去其角色。没有活动控制器时无法选出 leader。请检查控制器之间的链路、它们的磁盘和停顿。
incident-missed-heartbeats = 组 { $groups } 的成员因没有发送心跳而被移除（最早：{ $time }，至少 { $count } 次）。它可能崩溃了、暂停了，或者连不上协调器。组进行了再均衡，该成员尚未提交的消息可能被再次处理。
incident-unordered = 因为缺少其他行所带的日期或时间而略过的已知行：{ $count } 行。请单独提供它们。
incident-hour-repeats = 时钟在 { $time } 拨回了一小时。此后的时间按没有拨回来计算。
incident-scope-without-times = 这些行没有时间。已知的行：{ $known } / { $all }。
incident-heading-errors = 错误及其含义
incident-heading-not-understood = 没有理解的行
incident-look-up = 原因和检查方法：{ $command }
incident-after-crash = { $time }，{ $node } 在崩溃后恢复，再次当选为 { $partitions } 的 leader。如果它的机器曾断电，尚未刷盘的消息就丢失了。
incident-lost-offsets = { $time }，{ $node } 从偏移量 { $to } 开始截断了 { $partition }。其中至少 { $count } 条消息已提交。
incident-uncommitted-cut = 副本截断了 { $partitions }。如果 leader 已按 acks=1 确认了这些消息，它们就丢失了。
incident-ends-leaderless = 日志结束时，{ $partitions } 没有 leader。
incident-ends-led = 最后，这些日志中的每个分区都有 leader。如果客户端仍无法写入，请检查客户端：Highwater 只读取集群一侧，模拟的是 Java 客户端的逻辑。
incident-flapping = ISR 抖动：{ $node } 连续 { $count } 次离开 { $partitions } 的 ISR。它落后的时间超过 `replica.lag.time.max.ms`，然后又追上。
incident-stale-version = zkVersion 过期：{ $node } 仍以 { $partitions } 的 leader 身份运行，但错过了 ZooKeeper 中的一次变更。这个版本由 leader 自己把 ISR 写入 ZooKeeper，而 ZooKeeper 拒绝了它的旧版本号（共 { $count } 次）。这些尝试没有改变 ISR。如果持续出现，请重启该 broker。
incident-lost-majority = 失去多数派：约从 { $time } 起，控制器有 { $length } 没有多数派。期间无法选举 leader，ISR 也无法变更。
incident-unclean = unclean 选举：{ $time }，不在 ISR 中的 { $node } 当选为 { $partitions } 的 leader。它缺少的已提交消息都会丢失。
incident-diverged = 副本不一致（推断）：在 { $node } 上 { $partitions } 的日志中，偏移量 { $offset } 排在 { $last } 之后。在 Kafka 0.11 之前，例如断电后，follower 可能保留新 leader 没有的尾部，再写入与之重叠的批次。Kafka 0.11 用 leader epoch 修复了这个问题（KIP-101）。更新的版本中则可能是索引损坏。
incident-too-few = 副本不足：对 { $partitions } 的 `acks=all` 写入被拒绝，最早在 { $time }。当时 ISR 小于 `min.insync.replicas`。如果所有 broker 都在运行，请比较该参数和主题的副本数。
incident-failed-election = 选举失败：{ $time }，控制器无法为 { $partitions } 选出 leader。通常是因为所有同步副本都已停止或正在关闭。请用原来的 broker id 启动其中一个。
incident-leader-behind = leader 落后于 follower：{ $partition } 的 leader 日志止于偏移量 { $offset }，而 { $node } 的日志止于 { $last }。为了保住其间的消息，该 broker 自行停止。再次启动前，请先备份它的日志目录。
incident-starts = { $node } 启动
incident-recovers = { $node } 发现上次没有正常关闭
incident-ready = { $node } 已就绪
incident-stops = { $node } 开始关闭
incident-halts = { $node } 因致命错误自行停止
incident-disk-fails = { $node } 的一个日志目录发生故障
incident-expired = { $node } 得知自己的 ZooKeeper 会话已过期
incident-registered = { $node } 向控制器注册
incident-fenced = { $node } 被隔离
incident-unfenced = { $node } 解除隔离
incident-left = { $node } 从 ZooKeeper 中消失
incident-joined = { $node } 出现在 ZooKeeper 中
incident-elected = 节点 { $id } 是活动控制器，epoch 为 { $epoch }
incident-state = { $partition }：leader { $leader }，ISR { $isr }
incident-none = 无
incident-not-known = 未知
incident-truncates = { $node } 从偏移量 { $to } 开始截断 { $partition }
incident-truncates-from = { $node } 截断 { $partition }，LEO 从 { $from } 变为 { $to }
incident-crashed = { $node } 崩溃或被强制终止
incident-silent = { $node } 不再写日志，像是暂停了
incident-cut-off = { $node } 仍在运行，但失去了会话
incident-lags = { $node } 落后于 leader，被移出 ISR
incident-failed = { $node } 已掉线，Highwater 无法判断原因
incident-until = { $what }，直到 { $time }
incident-as-early-as = { $what }（最早可能在 { $time }）
incident-missing-node = 缺少 { $nodes } 的日志。
incident-clock-ahead = { $node } 的时钟快了 { $length }。这里的时间已校正。
incident-clock-behind = { $node } 的时钟慢了 { $length }。这里的时间已校正。
incident-gaps = { $partitions } 的变更有缺失或不完整，最早在 { $time } 之后。
incident-no-minimum = { $topics } 的 `min.insync.replicas` 未知。请加上 server.properties 和 `kafka-topics --describe` 的输出。
incident-anonymous = 有 { $count } 行无法确定来自哪个节点。请把每个节点的文件放在单独的文件夹中。
incident-damaged = { $file } 不完整，只读取了中断之前的部分。
incident-unreadable = { $file } 不完整，中断之前没有能识别的行
incident-unused = 没有用到 { $files } 中的内容。
incident-renumbered = broker { $real } 的 id 太大，在图表和变更中显示为 { $id }。
incident-scope = 从 { $from } 到 { $to }。共 { $all } 行，识别了 { $known } 行。
incident-heading-patterns = 疑似原因
incident-heading-read = 从日志中读到的
incident-heading-inferred = 推断出的
incident-heading-unknown = 缺失的信息与时钟
incident-more-events = 另有 { $count } 项未显示，可用 `--all` 列出。
incident-example = 示例：{ $command }
incident-next = 加上 `--svg night.svg` 可画图，加上 `--script` 可重放。
incident-replay-title = 重放 { $time }
incident-reproduced = 在观察到的 { $all } 次 leader 和 ISR 变更中，模拟按顺序重现了 { $count } 次。
incident-extra = 另有 { $count } 次变更只出现在模拟中。
incident-replay-faults = 故障是推断的，生产者是假定的。如果你了解实际情况，请修改。
incident-replay-shortened = 长时间没有变更的区间已缩短。
incident-replay-some = 这里只包含 { $all } 个分区中的 { $count } 个，以及最早的故障。
incident-replay-expects = 每次观察到的变更都在模拟处于该状态时检查。注释是真实的时间。
incident-replay-elections = 下面的选举来自日志
incident-not-reproduced = 未重现
incident-as-script = { $name } 包含日志，所以这里用的是它们的重放。查看脚本：{ $command }
incident-not-a-setup = { $name } 里是日志。要查看发生了什么，请运行：{ $command }
incident-whole = 整个过程
incident-title = 发生了什么？
incident-never-below = 没有发现低于 `min.insync.replicas` 的分区。
incident-play-again = 作为脚本重放
incident-no-replay = 这些行没有同时给出任何分区的 leader 和 ISR，所以无法重放。
incident-show-example = 打开示例
incident-show-moment = 在图表中显示这一时刻
incident-more-in-page = 另有 { $count } 项未显示，可用 `highwater incident --all` 列出。
incident-nothing-in-page = 这些行都不是 Highwater 认识的日志。请加上每个节点的 server.log、state-change.log 和 controller.log。
incident-with-error = { $time }，{ $what }：{ $error }。
incident-more-stops = 还有因其他错误而停止的情况。所有错误都列在下面。
incident-quoted = 错误：{ $error }。
incident-logged-by = { $time }，{ $program } 记录了：{ $error }。
incident-logged-error = { $time }，日志记录了一个错误：{ $error }。
incident-logged-warning = { $time }，日志记录了一个警告：{ $error }。
incident-emptied = { $time }，{ $node } 启动时日志目录是空的，集群 id 也变了。
incident-new-cluster = { $time }，{ $node } 启动时的集群 id 与之前的不同。
incident-began-again = { $partition } 在 { $time } 已到达偏移量 { $end }，到 { $later } 又回到了 { $start }。
incident-not-seen-again = { $partition } 在 { $time } 已到达偏移量 { $end }，之后没有任何一行显示这些消息还在。
incident-topic-deleted = 主题 { $topic } 被删除
incident-created-again = { $time }，主题 { $topic } 被删除。{ $later }，出现了同名的新主题。
incident-no-failure = 没有任何一行是错误，也没有节点记录停止或故障。
incident-start-fails = { $node } 启动失败
incident-empty = { $node } 启动时有一个日志目录里没有任何分区
incident-stopped = { $node } 已关闭
incident-for-from = 从 { $time } 起持续 { $length }
incident-for-at-least = 从 { $time } 起至少持续 { $length }
incident-others-too = { $partitions } 也在当时或其他时候出现过这种情况。
incident-out-meanwhile = 在 { $partition } 从 { $time } 起的中断之前或期间：{ $failures }。
incident-lacks-file = 有文件没有读完，所以从这些日志无法判断是否丢失了消息。
incident-lacks-own-files = 从这些日志无法判断是否丢失了消息：{ $nodes } 的日志在同一个文件夹里，很多行没有说明出自哪个节点。请给每个节点单独设置 `LOG_DIR`。
incident-lacks-time = 从这些日志无法判断是否丢失了消息：{ $time } 之后缺少某次启动、停止或控制器选举的记录。
incident-lacks-offsets = 从这些日志无法判断是否丢失了消息：看不出 { $partition } 的偏移量在 { $time } 前后是否连续。
incident-lacks-earlier = 从这些日志无法判断是否丢失了消息：{ $time } 出现了空目录或新集群，看不出此前是否有消息。
incident-holes = 缺少某次启动、停止或控制器选举的记录，最早在 { $time } 之后。跨过这类缺口的中断不计入。
incident-compressed = { $file } 没有读取：它是用 { $program } 压缩的。请先解压。
incident-has-password = { $file } 没有读取：它设有密码。请先解压。
incident-not-read = { $file } 无法作为日志读取。请检查它的权限，或者先解压。
incident-more-unread = 同样没有读完的还有：{ $files }。
incident-found-no-majority = 从 { $time } 起，{ $node } 请求投票持续了 { $length }，却没有得到多数控制器的响应或支持。没有多数，就选不出 leader。
incident-left-isr = { $partition } 的 ISR 里少了 { $nodes }
incident-alone = { $what }。
incident-and-at-least = { $first } 和另外至少 { $count } 个
incident-clusters = 这些日志里至少有 { $count } 个集群 id。
incident-zookeeper-client = ZooKeeper client
incident-epochs-again = 到 { $time }，控制器的 epoch 已重新开始计数，像是换了一个新集群。

## Importing: comments in the script, and notes about the files

import-title = 导入自 { $files }
import-default-of = { $name } 的默认值
import-assumed = 假设
import-inferred = 根据 { $place } 假设
import-chosen = 导入时指定
import-ids-assumed = 文件没有给出这些 broker 的 id，假设为 { $ids }。
import-renumbered = 节点 { $real } 的 id 对脚本来说太大，这里改为 { $id }。
import-some-nodes = 已缩减：保留 { $all } 个节点中的 { $shown } 个。
import-reduced = 已缩减：保留 { $all } 个分区中的 { $shown } 个。副本数、ISR 大小、机架和参数的每种组合保留一个，每个 broker 上也保留一个。
import-partitions-of = { $topic } 的这些分区在这里从 0 开始编号：{ $numbers }
import-holds-groups = 这是分区 { $number } 的副本。在这里，每个组的协调器都在其中。
import-some-clients = 已缩减：保留 { $all } 个客户端中的 { $shown } 个。
import-down = 在列表中，这些 broker 已离线。
import-example-failure = 先试一个故障。可以修改它，或添加其他故障。
import-unrecognised = 在这个文件中没有找到 Kafka 配置。Highwater 能读取 properties、Compose 文件、Kubernetes 清单、Strimzi 的资源、Bitnami 的 Helm values、Terraform、主题列表，以及 Spring 和 Quarkus 的参数
import-nothing-in-folder = 在目录 { $folder } 中没有找到 Kafka 配置
import-name-a-file = 请直接指定文件，以读取它或查看无法读取的原因
import-from-folder = 已从 { $folder } 读取：{ $files }
import-too-large = 文件超过 { $size } MB，因此没有读取
import-expands = 这个 YAML 嵌套太深，或者别名会无限展开，因此没有读取
import-bad-hcl = 第 { $line } 行不是有效的 HCL，因此没有读取这个文件。请改正；`terraform validate` 会指出错误
import-deep-hcl = 这个 HCL 嵌套太深，或者条件太多，因此没有读取。请把 Kafka 的资源放到单独的文件里
import-no-kafka-service = 这个 Compose 文件中没有哪个服务是 Kafka broker
import-source-code = Highwater 不读取源代码。要使用 { $library } 的默认值，请在脚本中写 `{ $line }`，再加上代码中设置的值
import-unreadable-line = 这一行无法读取，已跳过
import-unreadable-rest = 从这一行起，文件无法读取
import-more-notes = 这个文件还有 { $count } 个警告
import-bad-value = `{ $name }` 的值无法使用，已略去
import-unresolved = `{ $name }` 依赖一个没有值的变量，已略去。请写出它的值，或加上设置它的文件
import-ignored = `{ $name }` 不起作用。是不是想写 `{ $meant }`？
import-ignored-by-chart = `{ $name }` 在 { $chart } 中不起作用。如果用的是其他版本，请加上带 `--version` 的 `helm install` 命令
import-refused = 已略去 `{ $name }`：{ $reason }
import-differs = 各节点的 `{ $name }` 不同。脚本对所有节点使用 id 最小的节点的值
import-for-controllers = `{ $name }` 在 broker 上不起作用。请在控制器上设置
import-other-cluster = 这部分属于另一个集群，或者 id 重复，已略去
import-other-profile = 已略去这个 profile。要读取它，请把它写入 `spring.profiles.active`
import-unknown-image = Highwater 不认识这个镜像，也不知道它的默认值。请提供 broker 启动时写入日志的 `KafkaConfig values`
import-ephemeral = 使用这种存储的 pod 被替换时会丢失数据。要查看后果，请在脚本中加上 `wipe broker`
import-cut-short = 列表不完整：`{ $topic }` 有 { $all } 个分区，只列出了 { $listed } 个
import-listed-twice = `{ $topic }` 的分区列出了两次，已采用后面的行
import-out-of-sync = { $count } 个分区在运行中的 broker 上有未同步的副本。在脚本中，这些副本一开始是同步的
import-no-offsets-topic = 列表中没有 `__consumer_offsets`。消费者组在这个主题中的分区没有 leader 时，该组读不到任何消息。请加上 `kafka-topics --describe --topic __consumer_offsets` 的输出
import-no-min-isr = 没有主题显示 `min.insync.replicas`，因此按 1 处理。如果 broker 设置了它，请加上它们的 `server.properties`
import-needs-file = 这一行提到的 `{ $name }` 没有被读取。请加上该文件
import-needs-resource = 缺少这个集群的 `{ $kind }`。请加上包含它的文件
import-no-cluster = 文件没有描述集群，因此假设有三个 broker。请加上 `server.properties`、Compose 文件或 `kafka-topics --describe` 的输出
import-brokers-assumed = 文件没有说明 broker 的数量，因此假设有 { $count } 个。请加上其他 broker 的文件或 `kafka-topics --describe` 的输出
import-perhaps-msk = 如果这是 Amazon MSK 的配置，请加上 `aws kafka describe-cluster` 的输出：MSK 的默认值不同，例如 `unclean.leader.election.enable=true`
import-other-version = Highwater 无法用 Kafka { $found } 模拟这个集群，因此脚本使用 { $used }
import-no-zookeeper = 这个版本可能无法启动：从 4.0 起，Kafka 不再使用 ZooKeeper。脚本使用 Kafka 3.9
import-too-few-brokers = Kafka 无法创建 `{ $topic }`：它需要 { $factor } 个 broker，而集群只有 { $brokers } 个。脚本在每个 broker 上为它放一个副本
import-no-coordinator = 消费者组无法启动：`offsets.topic.replication.factor` 为 { $factor }，而 broker 只有 { $brokers } 个
import-groups = 从这些文件无法判断这个组会重复读取或跳过什么：这取决于已提交的偏移量和数据保留。在脚本中，它开始时没有已提交的偏移量
import-other-format = Highwater 不能读取这种格式：{ $name }。请提供由它得到的 `server.properties` 或客户端参数
import-own-keys = 这些键属于 Highwater 不认识的 chart 或应用，不知道它们的作用。请提供 `helm template` 的输出，或程序启动时写入日志的参数
import-template = 这是模板。请先渲染：`helm template CHART | highwater drill -`
import-overlay = 没有应用这个 overlay。要评估它，请运行 `kubectl kustomize FOLDER | highwater drill -`
import-layer = 这个文件可能覆盖另一个文件的值，但没有被应用。请把 `helm template`、`docker compose config` 或 `aws kafka describe-cluster` 的输出交给 Highwater
import-no-voter = 节点 { $node } 有 `controller` 角色，却不在 `controller.quorum.voters` 中，所以 Kafka 不会启动它。请把它加进去，或者去掉这个角色
import-not-taken = `{ $name }` 没有写入脚本
import-ignored-by-strimzi = `{ $name }` 不起作用：Strimzi 会自己设定它
import-fixed-by-express = `{ $name }` 不能取这个值：对于 Express broker，Amazon MSK 会自己设定它
import-unsafe-value = `{ $name }` 看起来不安全，而 Highwater 不知道它作用于什么。请改成安全的值，或者改为检查 `kafka-topics --describe` 的输出和生产者的参数
import-chart-guessed = 根据这些键猜测 chart 的版本是 31 或更早。版本 32 的参数写在 `overrideConfiguration` 下。要确定，请加上带 `--version` 的 `helm install` 命令
import-profiles = 有些节点的 profile 没有启用，已略去：{ $names }
import-one-zookeeper = ZooKeeper 服务器少于三台时，只要有一台离线，就选不出 leader
import-provisioned = 消费者组依赖这个主题，所以要等 provisioning 任务运行之后才能工作
import-several = 这些文件中有多套配置。这是 { $name } 的脚本。要导入其他的，请指定它的文件：{ $others }
import-as-script = { $name } 不是脚本，因此已导入。要查看脚本，请运行：{ $command }
import-in-script = 第 { $line } 行有错误：{ $error }。`highwater check` 会列出所有错误
import-not-listed = 列表中没有 `{ $topic }` 的这个分区。分区不存在时，Kafka 会拒绝这个方案
import-not-followed = Highwater 无法判断 `{ $name }` 对 Kafka 的参数有什么影响。请提供 broker 启动时写入日志的 `KafkaConfig values`，以及 `kafka-topics --describe` 的输出
import-no-variables = `{ $name }` 不起作用：命令直接运行 `kafka-server-start`，它不会把变量转成参数
import-standalone = 从 3.4 版起，Debezium 的镜像用 `--standalone` 格式化每个节点，所以这些投票者不会组成同一个仲裁。需要多个控制器时请换用其他镜像
import-unknown-voters = `controller.quorum.voters` 中有不指向对应节点的地址：{ $all } 个中有 { $unknown } 个
import-outside-volume = `log.dirs` 或 `metadata.log.dir` 不在这个节点的持久卷内
import-unattached = 这份配置不起作用：集群没有引用它
import-unusable-volume = 这个节点的数据卷是只读的，或者另一个节点使用同一目录，Kafka 可能无法启动。请给每个节点一个自己的可写目录
import-other-cluster-id = 各节点的集群 id 不同，可能无法组成一个集群。请给所有节点相同的 id
import-removes-data = 这条命令可能在每次启动时删除节点的数据。请去掉其中的 `rm`

## What single failures do to a setup

drill-safe = 除故障切换外，任何单个故障都不会造成中断，也不会丢失已确认的消息。
drill-safe-down = { $who } 离线时，除故障切换外没有中断，也不会丢失已确认的消息。
drill-found = 发现 { $count } 个问题。
drill-none-new = 发现 { $count } 个问题，基线中都已存在。
drill-some-new = 发现 { $all } 个问题，其中 { $new } 个不在基线中。
drill-cannot-tell-one = 无法判断：缺少决定结果的信息。
drill-cannot-tell-whole = 无法判断：有些可能决定结果的文件没有读取。
drill-all-pass = 从这些文件看，{ $count } 套配置都没有问题。
drill-all-known = { $count } 套配置都没有基线之外的问题。
drill-some-open = { $all } 套配置中有 { $open } 套无法判断。
drill-some-fail = { $all } 套配置中有 { $bad } 套存在问题。
drill-setups = { $count } 套配置
drill-of-setup = { $name }：{ $text }
drill-short-found = { $count } 个问题
drill-short-known = { $count } 个在基线中
drill-short-passed = 没有问题
drill-short-cannot-tell = 无法判断
drill-short-development = { $result }（开发用）
drill-development = 只有一个 broker，这是开发用的配置，本来就不能承受故障。
drill-open-nodes = 节点未知
drill-no-transactions = 目前事务无法启动：{ $source }，而 broker 只有 { $brokers } 个。
drill-needs-more-brokers = 事务至少需要这么多个 broker。
drill-add-voters = 添加角色为 `controller` 的节点，凑足三个，并在每个节点的 `controller.quorum.voters` 中写上全部三个。静态 quorum 在运行中不能这样修改：需要新建集群，或者使用动态 quorum 和 `kafka-metadata-quorum.sh add-controller`。
drill-fixed-quorum = 这适用于新集群：Strimzi 和 Bitnami 的 chart 不能改变运行中集群的控制器数量。
drill-without-other-topics = 列表中没有的主题，以及只存放这些主题的 broker。
drill-without-context = 修改处旁边有一行像是机密信息，已略去。请用 `git apply --unidiff-zero` 应用这个 diff。
drill-missing = 缺少什么
drill-not-read = 提到 Kafka 但没有读取的文件
drill-steps = 其余步骤，请按顺序进行
drill-patch = 修改
drill-no-edits = 没有需要修改的地方。
drill-paste-more = 在这里粘贴另一个文件，例如生产者的参数
drill-play = 看它如何发生
drill-add-msk-configuration = 在 { $file } 中，给集群添加一个 MSK 配置，其中写上：
drill-other-encoding = `git apply` 可能因编码而拒绝 { $file }。请将它保存为不带 BOM 的 UTF-8 后重新运行，或手动修改。
drill-apply-elsewhere = 这些文件不在当前文件夹中。请用 `{ $command }` 应用这个 diff。
drill-only-here = 这项修改会损害使用同一文件的另一套配置，请只对这一套修改。{ $change }
drill-reassign-existing = 用 `kafka-reassign-partitions.sh` 重分配已经存在的主题。在此之前，它们的副本不会改变。
drill-check-first = 用 `kafka-topics.sh --describe` 确认每个主题的 ISR 中都有三个副本，且没有两个在同一机架。不满足的请先重分配，否则下面的修改可能使其无法写入。
drill-existing-transactions = 如果 `__transaction_state` 已经存在，它会保留原来的最小值，直到你运行：
drill-check-volumes = 部署补丁之前，请确认 Kafka 的数据在持久卷上：容器被替换时，其他数据都会丢失。然后逐个替换节点。
drill-check-brokers = 增加副本之前，请确认至少有三个 broker：文件中没有写明。broker 不够时，Kafka 无法创建这些主题。
drill-only-steps = 没有补丁：这些修改需要手动完成。
drill-details = 详情
drill-get-patch = 要得到包含全部修改的补丁，请运行：{ $command }
drill-column-setup = 配置
drill-column-result = 结果
drill-column-cluster = 集群
drill-known = 基线中已有
drill-setup = Kafka { $version }：{ $parts }
drill-assumed-version = { $version }（假设）
drill-controllers = { $count } 个控制器
drill-racks = { $count } 个机架
drill-partitions = { $count } 个分区
drill-unknown-node = 没有节点 { $id }。现有的节点是 { $known }
drill-and = { $first } 和 { $last }
drill-clause-separator = ；
drill-writes = 写入
drill-writes-with-all = `acks=all` 的写入
drill-reads = 读取
drill-groups = 消费者组
drill-transactions = 事务
drill-elections = 选举
drill-stop = { $what } 会中断
drill-go-on = { $what } 照常进行
drill-can-be-lost = 已确认的消息可能丢失
drill-brokers-named = broker { $ids }
drill-controllers-named = 控制器 { $ids }
drill-nodes-named = 节点 { $ids }
drill-any-of = { $nodes } 中的任意一个
drill-rack = 机架 { $name }
drill-any-rack = 机架 { $names } 中的任意一个
drill-now = 在当前状态下，{ $effect }。
drill-now-with = 当前 { $who } 已离线，{ $effect }。
drill-after-plan = 重分配之后，{ $effect }。
drill-with-down = { $who } 离线时，{ $effect }。
drill-with-down-after-plan = 重分配之后，{ $who } 离线时，{ $effect }。
drill-plan-is-stuck = 重分配无法完成。
drill-weak-acks = 生产者不等待 follower。如果 leader 故障，只有它才有的消息就会丢失。
drill-unclean-election = 同步副本一个也不剩，unclean 选举会选出缺少消息的副本。
drill-only-broker = 集群只有一个 broker。如果它的磁盘损坏，所有消息也会丢失。
drill-no-majority = 控制器失去多数派（{ $all } 个中需要 { $needed } 个）。恢复之前，无法选出 leader，ISR 也无法收缩，因此 `acks=all` 会一直等待离线的 broker。
drill-too-few-brokers = Kafka 无法创建有 { $factor } 个副本的主题：broker 只有 { $brokers } 个。
drill-one-replica = 这些分区只有一个副本。如果它的磁盘损坏，其中的消息也会丢失。
drill-high-minimum = 这些分区没有多余的副本：副本数为 { $replicas }，却要求 { $minimum } 个保持同步。
drill-out-of-sync = 这些分区已经有副本离线或未同步。
drill-same-rack = 这些分区有太多副本位于同一个机架。
drill-too-many-down = 这些分区有太多副本位于这些 broker 上。
drill-stuck-plan = 它要在离线或不存在的 broker 上增加副本，或者要移动没有 leader 的分区。
drill-of-offsets = 每个消费者组都需要这个主题的一个分区来再均衡和提交偏移量。
drill-affected = 受影响：{ $topics }
drill-affected-groups = 使用这些分区的组：{ $groups }
drill-topic = `{ $name }`（{ $partitions }）
drill-new-topics = 新建的主题
drill-safe-so-far = 就这些文件而言，除故障切换外，任何单个故障都不会造成中断，也不会丢失已确认的消息。
drill-assumed-cluster = 假设有三个 broker、三个副本和 `min.insync.replicas=2`
drill-further-crash = leader 也会崩溃，以便看到没有新的 leader 当选。
drill-more-topics = 另外 { $count } 个主题
drill-source = `{ $setting }`（{ $origin }）
drill-change-lines = 将 { $file } 第 { $lines } 行改为：
drill-add-line = 在 { $file } 中加上：
drill-add-at-line = 在 { $file } 第 { $line } 行加上：
drill-add-under = 在 { $file } 的 `{ $key }` 下加上：
drill-add-variable = 在 { $file } 中，给每个 Kafka 服务的 environment 加上：
drill-add-property = 在 { $file } 和其他节点的文件中加上：
drill-add-to-command = 给 { $file } 中的命令加上：
drill-add-to-values = 在用 `-f` 传给 Helm 的文件中，在 `{ $key }` 下加上：
drill-add-to-servers = 在每个节点的 `server.properties` 中加上：
drill-add-to-producer = 在生产者的参数中加上：
drill-run = 运行：
drill-reassign-all = 用 `kafka-reassign-partitions.sh` 和这个方案重分配：
drill-reassign-some = 用 `kafka-reassign-partitions.sh` 重分配。这是前三个分区的方案：
drill-existing-topics = 已经存在的主题在重分配之前，副本不会改变。
drill-other-topics = 对其他主题做同样的修改。
drill-add-brokers = 用于生产时，请运行三个 broker，并给每个主题三个副本。
drill-rather-add-brokers = 这样一次写入可能只保存一份。更安全的做法是运行三个 broker，使用三个副本。
drill-catch-up = 在其他节点离线之前，先让 { $brokers } 恢复运行并重新同步。
drill-start-first = 先启动 { $brokers }。
drill-more-racks = 使用更多机架。有三个机架、三个副本和 `min.insync.replicas=2` 时，任意一个机架都可以故障。
drill-fewer-down = 每次让更少的节点离线。
drill-change-plan = 先启动该 broker，或者修改方案。
drill-three-controllers = 运行三个控制器，这样可以容忍一个故障。
drill-three-zookeepers = 运行三个 ZooKeeper 服务器，这样可以容忍一个故障，并在 `zookeeper.connect` 中列出全部三个。
drill-three-zookeeper-replicas = 把 `spec.zookeeper.replicas` 设为 3，这样可以容忍一个 ZooKeeper 服务器故障。
drill-zookeeper-down = 一个 ZooKeeper 服务器离线时，选举会中断。
drill-start-controllers = 启动已离线的控制器：{ $ids }。
drill-controllers-in-three-racks = 把控制器分布到三个机架。第三个机架不需要 broker。
drill-restart-stops = 重启 { $who } 会造成中断。
drill-restart-stops-these = 重启 { $who } 会中断{ $what }。
drill-restart-groups = 以下每组中的 broker 可以同时重启，每次一组：{ $groups }
drill-restart-one = 可以重启 { $who }。
drill-restart-singly = 可以重启 { $who }，但每次只能一个。
drill-remark = { $source }：{ $consequence }
drill-unclean-is-on = 如果再有故障使最后一个同步副本离线，unclean 选举会丢失消息。
drill-low-minimum = ISR 中只剩 leader 时，它仍会确认 `acks=all` 的写入。再有故障就可能丢失这些消息。
drill-gives-up = 生产者可能在故障切换期间放弃。这些消息会缺失，但从未被确认，因此请检查每个发送结果中的错误。
drill-without-producer = 你的生产者：假设为 `acks=all`。使用 `acks=1` 时，任何 leader 崩溃都可能丢失消息。请加上生产者的参数。
drill-without-offsets = 消费者组：它们依赖 `__consumer_offsets` 中各自的分区，而文件中没有这个主题。请加上它的列表。
drill-without-enough-brokers = 消费者组：`offsets.topic.replication.factor` 为 { $count }，broker 少于这个数时它们无法启动。请加上 `__consumer_offsets` 的列表。
drill-without-positions = 消费者会重复读取或跳过什么：这取决于它已提交的偏移量和主题的数据保留。
drill-resets-to-earliest = 使用 `auto.offset.reset=earliest` 时，如果已提交的偏移量不存在或超出范围，组会重新读取所有保留的消息。
drill-resets-to-latest = 使用 `auto.offset.reset=latest` 时，如果已提交的偏移量不存在或超出范围，组会跳过所有尚未读取的消息。
drill-without-controllers = 控制器或 ZooKeeper：假设它们始终保有多数派。
drill-without-racks = 机架或可用区的故障：没有 broker 设置了 `broker.rack`。
drill-without-controllers-racks = 哪些控制器会随机架一起故障：文件没有说明它们的位置。
drill-without-placement = 副本的实际位置：按 Kafka 可能选择的最坏位置计算。请加上 `kafka-topics --describe` 的输出。
drill-without-actions = 脚本自己的操作和 `feature` 行。
drill-other-failures = 更多的故障、断电、磁盘写满或变慢、链路切断、负载，以及 Kafka 的缺陷。
drill-stand-in = 这里用一个生产者代替协调器，协调器以 acks=all 写入这个主题。
drill-waits-for-coordinator = 这个消费者每次提交都要等待，因此会停止。如果使用自动提交，它会继续读取，直到重启或再均衡。
drill-is-partition = 这是你的主题的分区 { $number }。
drill-is-out-of-sync = 它目前未同步
drill-is-down-already = 目前已离线
drill-is-behind = follower 总会落后片刻
drill-tried = 尝试过的情况
drill-restarts = 重启
drill-remarks = 有风险的参数
drill-not-judged = 未评估
drill-warnings = 关于这些文件
drill-see-it = 要查看某个问题如何发生，请运行：{ $command }
drill-script = 演示这个问题的脚本
drill-invitation = 粘贴或拖入 Compose 文件、Helm values、properties 或主题列表，看看一个故障会造成什么后果。也可以拖入 broker 的日志，看看发生了什么；或者粘贴一个错误，看看它的含义。任何内容都不会离开你的浏览器。
drill-paste-here = 在这里粘贴文件或错误
drill-choose-files = 选择文件
drill-choose-folder = 选择文件夹
drill-stopped-reading = 已停止读取。
drill-try-example = 试试示例
drill-pasted = 粘贴的文本
drill-remove = 移除
drill-reading = 正在读取…
drill-open-script = 把整个配置作为脚本打开
drill-not-loaded = 无法读取这些文件。请检查网络连接，然后再试一次。
drill-try-again = 再试一次
drill-no-quorum = 按现状，集群无法启动：它的控制器无法访问。
drill-small-quorum = 有的控制器无法访问，所以其余节点能承受的故障更少。
drill-name-services = 在每个节点上，为每个投票者写上它自己的主机名和控制器监听器的端口。各节点必须在同一网络中。
drill-replaced-loses = 重建容器时，其中的消息会丢失。
drill-move-data = 把 `log.dirs` 和 `metadata.log.dir`（如果有）放在已挂载的持久卷内。请先停止节点上的 Kafka 并把数据复制过去：这项修改会重建容器。
drill-without-surroundings = 客户端能否访问监听地址、文件之外的主机名，以及没有卷的容器中的数据。
drill-looks-safe = { $file } 未被读取。其中副本和 `acks` 的取值在三个 broker 上是安全的。
drill-unread-count = 提到 Kafka 但未读取的文件：{ $files } 个。`--json` 会列出它们。
drill-may-decide = 这个文件可能配置了 broker、副本或 `acks`，但 Highwater 无法读取。请提供这个文件最终产生的参数
drill-accepted = 没有新问题。基线接受了无法判断的部分。
drill-old-baseline = 基线没有说明其中的问题属于哪套配置，所以没有使用。请用 `--json` 重新生成。
drill-how-to-accept = 要跳过这些内容，请使用 `--exclude`，或用 `--baseline` 接受它们。
drill-quarkus-transactions = 代码中通过 `KafkaTransactions` 使用的通道已经是 `acks=all`。
drill-add-to-connect = 在 { $file } 中，添加到 Kafka Connect 的环境变量：
drill-asks-caller = { $file } 创建的主题：它们的副本数由运行它的人选择。

## Links to scripts that cannot be read or made

link-empty = 其中没有脚本
link-too-long = 太长（{ $megabytes } MB，最多 4 MB）
link-no-tag = 这不是 Highwater 的链接：缺少 `d1:` 这样的编码标记
link-unknown-tag = 它由更新版本的 Highwater 生成（`{ $tag }`）
link-truncated = 结尾缺失
link-damaged = 它在传递中被改动
link-not-text = 其中的内容不是文本
link-script-too-long = 脚本过长，链接最多容纳 1 MB
link-not-faithful = 链接打开后不会是同一个脚本，请报告此脚本
link-secret-masked = { $place }：密码或密钥在链接中已替换为 `***`
unreadable-too-large = 它超过了 { $mebibytes } MiB 的上限
unreadable-too-large-help = 请确认文件没有选错
unreadable-encoding = 第 { $line } 行不是 UTF-8 或 UTF-16 文本
unreadable-encoding-help = 请存为 UTF-8 纯文本，不要用 GBK、Big5 或“ANSI”

# $scripts, $problems, $drawn
docs-summary = 已检查脚本：{ $scripts }。问题：{ $problems }。已绘制图片：{ $drawn }。
docs-plain = 没有图片的脚本：{ $count }。用 --add-pictures 可以添加图片。
docs-drew = 已绘制 { $file }
docs-waiting = 现在等点击后才加载的插图：{ $count }
docs-describe = 请检查图片的替代文字，图片内容：{ $sentence }
# $expectation, $found
docs-unmet = 断言 { $expectation } 未通过，实际为 { $found }
docs-holds = 脚本标有 `fails`，但它的断言全部通过
docs-missing = 缺少图片 { $file }
docs-outdated = 图片 { $file } 与脚本不符
docs-renew = 运行不带 --check 的 `highwater docs`，然后提交图片。
docs-foreign = 未改动 { $file }：它不是 `highwater docs` 画的
docs-outside = { $file } 不在你指定的文件夹内
docs-outside-help = 请移动它，或指定一个包含它的文件夹。
docs-shared = 图片 { $file } 已经用于 { $place } 的脚本
docs-shared-help = 请给每个脚本单独的图片。
docs-indented = 未检查：缩进这么多的代码块标记，Markdown 会当作文本显示
docs-no-fence = 这一行像是脚本的开头，但不是代码块标记
docs-no-fence-help = 请用三个半角反引号重新输入这一行。
docs-empty = 脚本是空的
docs-empty-help = 请把脚本写进代码块，或者删掉这个代码块。
docs-no-script = 这张插图没有脚本
docs-no-script-help = 请把这个元素紧挨着放在 `hw` 代码块下方。
docs-no-mkdocs-fence = 语言名后面还有别的词时，MkDocs 不把这一行当作代码块的开头
docs-no-mkdocs-fence-help = 只写 ```hw。要标记 `fails`，请在脚本里加一行注释 `# fails`。
site-drawing = 正在绘制页面
site-written = { $folder } 里有 Highwater 网页、用于插图的 high-water.js，以及 { $count } 个介绍示例和错误的页面。
site-removed = 删除了上一次写出的 { $count } 个文件。
site-no-base = 要生成预览图和站点地图，请用 --base 给出这个文件夹的网址。
site-no-font = 没有安装常用字体，所以预览图里没有文字。请安装 Noto Sans，然后再运行一次。
site-no-han-font = 没有安装中文字体，所以中文页面使用英文的预览图。可以安装 Noto Sans CJK。
site-about = 看看 Kafka 的 broker 出故障时，你的数据会怎样。
site-examples = 示例
site-errors = 错误
site-all-examples = 用示例看 Kafka 的故障
site-all-errors = Kafka 的错误和告警
site-question = Kafka 的 { $name } 是什么意思？
site-card = 在 Kafka 里的含义、原因，以及该检查什么
site-simulated = 以上数字来自这个脚本的模拟运行：
site-expectations = 脚本的断言
site-sources = 延伸阅读：
site-open = 打开 Highwater
progress-working = 处理中
progress-files = 逐个处理文件
progress-running = 正在运行脚本
progress-checking = 正在检查脚本
progress-searching = 正在尝试故障
progress-advising = 正在尝试参数
progress-finding-causes = 正在试验哪些故障是必需的

open-at = Highwater 已在此打开：{ $address }
open-by-hand = 请在浏览器中打开：{ $address }
open-saves = 你的修改会保存到 { $file }。
open-read-only = { $file } 是只读的。你的修改会保存到它旁边的副本中。
open-stop = 按 Ctrl+C 停止。
# $file, $copy
open-copied = { $file } 已被其他程序修改。你的版本现在保存在 { $copy } 中。
open-copied-read-only = { $file } 是只读的。你的版本现在在 { $copy } 中。
open-not-saved = 无法保存 { $file }，脚本已留在浏览器中。请确认“highwater open”还在运行，终端里有更多说明。

## Lessons: answers to choose from

lesson-none = 无
lesson-no = 不会
lesson-yes = 会
lesson-failures = 故障保持不变

## Lessons: what is wrong with one, for its author

lesson-no-title = 课程没有标题
lesson-no-title-help = 在文件开头写 `# 标题`
lesson-second-title = 这是第二个标题
lesson-second-help = 用 `## 小标题` 开始下一步
lesson-markup = 课程无法显示这种内容
lesson-markup-help = 可以用段落、列表、链接、**粗体**、*斜体*、`代码`，以及 # 和 ## 标题
lesson-unknown-block = 课程没有 ```{ $info } 这种代码块
lesson-second-block = 这一步已经有 ```{ $info } 代码块
lesson-open-block = 这个代码块没有结束
lesson-open-block-help = 在它下面单独写一行 ```
lesson-heading = 这一行看起来像标题，其实不是
lesson-heading-help = 标题前写 # 和一个空格，步骤前写 ## 和一个空格
lesson-block-help = 起始脚本写 ```hw，目标写 ```hw goal，答案写 ```hw solution
lesson-no-script = 这一步没有起始脚本
lesson-no-goal = 这一步有答案，但没有目标
lesson-no-goal-help = 加上 ```hw goal 代码块，里面写 `expect` 行
lesson-no-solution = 这一步有目标，但没有答案
lesson-no-solution-help = 加上 ```hw solution 代码块，里面写完整脚本
lesson-not-expect = 目标里只能有 `expect` 行
lesson-not-expect-help = 把这一行移到脚本里
lesson-met-at-start = 起始脚本已经达到这个目标
lesson-met-at-start-help = 换一个要修改脚本才能达到的目标
lesson-missed = 答案没有达到这个目标：运行结果是 { $found }
lesson-missed-help = 修改目标或答案
lesson-no-measure = 运行无法检验这个答案
lesson-no-measure-help = 行尾写上指标和它的值，例如 leader of orders/0 = 2
lesson-several-answers = 这个问题有不止一个正确答案
lesson-several-answers-help = 行尾写 `=` 和一个值；问“有没有”时写 `> 0`
lesson-wrong-answer = 这个答案不对：运行结果是 { $found }
lesson-wrong-answer-help = 改成这个值，或者修改脚本
lesson-not-listed = 下方的答案列表中必须恰好有一项是运行得出的 { $value }
lesson-not-listed-help = 每个答案的写法与 `=` 之后相同；若列表不是答案，先在它上方写一行文字
lesson-too-long = 运行达到了上限
lesson-too-long-help = 缩短运行时间，或降低生产者的速率
lesson-too-large = 课程太大：连同每一步的脚本，上限是 { $bytes } 字节
lesson-too-large-help = 请把它分成几节课

## Lessons: goals as sentences

goal-cluster = 集群
goal-on-broker = broker { $broker } 上 { $subject }
goal-at = { $time } 时，{ $sentence }
goal-at-end = 运行结束时，{ $sentence }
goal-none = 为 0 条
goal-some = 至少 1 条
goal-exactly = 正好 { $count } 条
goal-not-exactly = 不是 { $count } 条
goal-fewer = 少于 { $count } 条
goal-up-to = 不超过 { $count } 条
goal-more = 超过 { $count } 条
goal-no-fewer = 至少 { $count } 条
goal-produced = 已发送的消息{ $records }
goal-acknowledged = 已确认的消息{ $records }
goal-refused = 被拒绝的消息{ $records }
goal-timed-out = 结果未知的消息{ $records }
goal-pending = 等待响应的消息{ $records }
goal-lost = 丢失的消息{ $records }
goal-at-risk = 有丢失风险的消息{ $records }
goal-duplicated = 重复的消息{ $records }
goal-failed-but-present = 被拒绝或超时却已写入日志的消息{ $records }
goal-is-none = { $what }：无
goal-is-some = { $what }：至少一个
goal-is = { $what } 是 { $value }
goal-is-not = { $what } 不是 { $value }
goal-below = { $what } 小于 { $value }
goal-at-most = { $what } 不超过 { $value }
goal-above = { $what } 大于 { $value }
goal-at-least = { $what } 至少为 { $value }
goal-includes = { $what } 包含 { $value }
goal-excludes = { $what } 不包含 { $value }
goal-leader = { $subject } 的 leader
goal-leader-epoch = { $subject } 的 leader epoch
goal-partition-epoch = { $subject } 的 partition epoch
goal-isr = { $subject } 的 ISR
goal-elr = { $subject } 的 ELR
goal-last-known-leader = { $subject } 最后已知的 leader
goal-replicas = { $subject } 的副本列表
goal-isr-size = { $subject } 的 ISR 中的副本数
goal-high-watermark = { $subject } 的高水位
goal-log-end = { $subject } 的日志末端（LEO）
goal-truncated = { $subject } 被截断的消息数
goal-leaderless = { $subject } 没有 leader 的时间
goal-leaders = { $subject } 的 leader 数
goal-unclean-elections = { $subject } 的 unclean 选举次数
goal-diverged = { $subject } 各副本不一致的偏移量
goal-lost-values = { $subject } 丢失的消息
goal-duplicated-values = { $subject } 重复的消息
goal-errors = { $subject } 收到的错误
goal-position = { $subject } 的位置
goal-read = { $subject } 读到的消息数
goal-processed = 处理的消息{ $records }
goal-skipped = 跳过的消息{ $records }
goal-repeated = 重复处理的消息{ $records }
goal-reordered = 乱序的消息{ $records }
goal-aborted = 已中止的消息{ $records }
goal-hanging = 悬挂在事务中的消息{ $records }
goal-hidden = 已提交却被隐藏的消息{ $records }
goal-exposed = 未提交却可见的消息{ $records }
goal-written = 输出中不同的消息{ $records }
goal-different = { $count }
goal-written-again = 在输出中重复的消息{ $records }
goal-unwritten = 输出中缺少的消息{ $records }
goal-last-stable-offset = { $subject } 的最后稳定偏移量
goal-committed-offset = 消费者组 { $subject } 的已提交偏移量
goal-lag = 消费者组 { $subject } 的消费延迟
goal-rebalances = 消费者组 { $subject } 的再均衡次数

signpost-script = { $name } 是脚本。要查看结果，请运行：{ $command }
signpost-setup = { $name } 是一套配置。要查看它能承受哪些故障，请运行：{ $command }
signpost-folder = { $name } 是文件夹。要检查其中的配置，请运行：{ $command }
signpost-document = { $name } 是文档。用 `{ $docs }` 检查其中的脚本；如果是课程，用 `{ $lesson }`。
signpost-error = 要了解这个错误的含义，请运行：{ $command }
signpost-not-checked = 未检查：{ $name } 不是脚本。配置请用 `highwater drill` 检查，日志请用 `highwater incident` 读取。

## Waits: a sentence for each kind

wait-response = { $who } 在等待 { $whom } 的响应。
wait-retry = { $who } 不断尝试连接 { $whom }。
wait-backoff = { $who } 在等待下一次重试。
wait-metadata = { $who } 只能向 { $whom } 请求元数据。
wait-metadata-age = { $who } 没有收到错误，因此没有更新元数据。
wait-earlier-records = { $who } 的消息排在发往 { $partition } 的消息之后。
wait-client-failed = { $who } 遇到致命错误后已停止工作。
wait-read-replica = { $who } 正从 follower（{ $whom }）读取。
wait-log-end = 消费者的位置 { $detail } 超出了 { $who } 的日志末尾。
wait-followers = { $whom } 在 ISR 中，{ $who } 必须等其复制后才能提交 { $partition } 的消息。
wait-recent-followers = { $who } 必须等 { $whom } 复制后才能提交 { $partition } 的消息：ISR 之外的副本，只要最近追上过，也要等。
wait-min-isr = { $partition } 的 ISR 是 { $whom }，而 acks=all 需要 { $detail } 个同步副本（min.insync.replicas）。
wait-acks = { $partition } 的 ISR 是 { $whom }，不满足 acks={ $detail }。
wait-high-watermark-check = { $who } 此时已可提交等待中的消息，但 leader 只在写入、拉取或 ISR 变化之后才检查。
wait-earlier-request = { $who } 按顺序处理同一连接上的请求，而更早的一次对 { $partition } 的写入还在等待。
wait-isr-change = { $who } 已提议新的 ISR，正在等待控制器确认。
wait-metadata-update = { $who } 还不知道控制器对 { $partition } 的最新变更。
wait-catch-up = { $who } 还没有追上 { $whom }。
wait-leader-throttle = { $whom } 为遵守 leader.replication.throttled.rate（{ $detail }/s）而对 { $who } 限流；ISR 中的 follower 拉取的数据也计算在内。
wait-follower-throttle = { $who } 为遵守 follower.replication.throttled.rate（{ $detail }/s）而推迟拉取。
wait-in-sync = { $whom } 必须先加入 { $partition } 的 ISR。
wait-registration = 旧进程的会话还在，{ $who } 无法注册。
wait-log-recovery = { $who } 正在加载日志。
wait-unclean-recovery = { $who } 没有正常关闭，必须先恢复 { $detail } 日志。
wait-repeated-recovery = 上次恢复被中断，{ $who } 必须从头恢复 { $detail } 日志。
wait-shutdown = { $who } 在等待控制器同意关闭。
wait-broker-session = { $who } 在等待 { $whom } 的会话过期。
wait-new-broker-session = { $who } 开始工作时给了 { $whom } 一个完整的新会话，现在要等它过期。
wait-eligible-replica = { $partition } 没有 leader，只有 { $whom } 可以当选。
wait-out-of-sync = { $whom } 在运行，但未同步（unclean.leader.election.enable=false）。
wait-unclean-election = 此时已允许 unclean 选举，但 { $who } 还没有尝试。
wait-new-leader = { $partition } 的 leader 是 { $whom }，但 { $who } 还没有转向它。
wait-controller = 没有 { $whom }，就无法选举 leader，也无法加入或移除 broker。
wait-quorum = { $detail } 个控制器中，能互相通信的不到多数，因此无法变更 leader 或 ISR。
wait-controller-election = 必须先选出新的活跃控制器。控制器经过 controller.quorum.fetch.timeout.ms（{ $detail }）才放弃原来的那个。
wait-group-coordinator = { $who } 需要组协调器，即 { $partition } 的 leader。
wait-commit = { $who } 只在等待协调器（{ $partition } 的 leader）对提交的响应，不做别的事。
wait-internal-topic = { $who } 找不到协调器：集群的 broker 数少于协调器所用主题的副本数（offsets.topic.replication.factor、transaction.state.log.replication.factor）。
wait-member-session = 协调器在等待 { $whom } 的会话过期。
wait-old-member-session = { $whom } 已作为新成员回来，协调器在等待旧成员的会话过期。
wait-rebalance = 消费者组的再均衡在等待 { $whom }。
wait-initial-rebalance = 消费者组此前为空，因此协调器在等待更多成员加入。
wait-heartbeat = { $who } 要到下一次心跳才能得知变化。
wait-processing = { $who } 还在处理上一次 poll 的消息。
wait-output = { $who } 在等待自己的生产者。
wait-no-member = 消费者组没有正在运行的成员。
wait-transaction-coordinator = { $who } 需要事务协调器，即 { $partition } 的 leader。
wait-open-transaction = { $whom } 的事务尚未结束，{ $partition } 的最后稳定偏移量（LSO）无法前进，而 read_committed 只读到这里。
wait-transaction-end = 只有生产者提交或中止，或者超时，事务才会结束。
wait-marker = 事务结果已定，但 { $who } 还没有把事务标记写入 { $partition }。
wait-lost-marker = 没有协调器会为这个事务发送事务标记。
wait-down = { $who } 离线。
wait-power-off = { $who } 处于断电状态。
wait-paused = { $who } 处于暂停状态。
wait-starting = { $who } 还在启动。
wait-log-dir-failed = { $who } 上存放 { $partition } 的磁盘已故障。
wait-disk-full = { $who } 的磁盘已满。
wait-log-dir-offline = { $who } 的磁盘曾经写满，日志目录在重启前一直离线。
wait-slow-disk = { $who } 每次写磁盘需要 { $detail }。
wait-slow-broker = { $who } 处理每个请求需要 { $detail }。
wait-backlog = { $who } 还在完成变慢时开始的工作。
wait-cut = { $who } 与 { $whom } 之间无法通信。
wait-requests-cut = { $who } 的请求到不了 { $whom }。
wait-responses-cut = { $who } 的请求到达了 { $whom }，但响应被切断的链路挡住了。
wait-slow-link = { $who } 与 { $whom } 之间的链路延迟为 { $detail }。
wait-bandwidth = { $who } 与 { $whom } 之间的链路每秒只能传输 { $detail } 字节。
wait-dead-connection = 断电的机器不会关闭连接，因此 { $who } 还在使用与 { $whom } 的旧连接。
wait-isr-join = { $who } 已有全部消息，还需再拉取一次才能回到 ISR。
wait-no-controller = 没有 broker 担任控制器，因此无法更换 leader。
wait-sending = { $who } 继续向 { $whom } 发送：acks=0 时它不等响应，只有连接关闭才会察觉。
wait-isr-write = { $who } 正在把新的 ISR 写入 ZooKeeper。在此期间 leader 持有分区的锁，不追加任何消息。
wait-state-min-isr = { $partition } 的 ISR 是 { $whom }，而协调器写日志需要 { $detail } 个同步副本（transaction.state.log.min.isr）。
wait-takeover = { $who } 申请的事务 id 仍被 { $whom } 使用。协调器只在没有未结束的事务时才批准，并会先中止每个未结束的事务。
wait-next-commit = 协调器已可用，但 { $who } 只按固定间隔提交（auto.commit.interval.ms）。
wait-first-election = 控制器必须先选出活跃的控制器。
wait-abort = { $who } 的事务已失败，在应用中止它之前，每次写入都会失败。
wait-only-coordinator = 没有协调器（{ $partition } 的 leader），事务无法结束。

## Waits: the notes in the picture

awaited-response = 等待 { $whom }
awaited-retry = 正在重试
awaited-backoff = 等待重试
awaited-metadata = 需要元数据
awaited-metadata-age = 元数据已过时
awaited-earlier-records = 排在 { $partition } 之后
awaited-earlier-request = 排在 { $partition } 之后
awaited-read-replica = 等待 { $whom }
awaited-followers = 等待 { $whom }
awaited-recent-followers = 等待 { $whom }
awaited-high-watermark-check = 等待写入或拉取
awaited-isr-change = 等待新的 ISR
awaited-metadata-update = 元数据已过时
awaited-registration = 等待旧会话过期
awaited-log-recovery = 正在加载日志
awaited-new-leader = 还没找到 { $whom }
awaited-group-coordinator = 等待协调器
awaited-commit = 等待提交
awaited-transaction-coordinator = 等待协调器
awaited-open-transaction = 等待事务结束
awaited-heartbeat = 等待心跳
awaited-output = 等待生产者
awaited-dead-connection = 连接已失效
awaited-isr-write = 等待 ZooKeeper

## The life of records: a sentence for each stage

life-acked-alone = leader（{ $who }）没有等待 follower，就确认了 { $whom } 的 { $count } 条消息（{ $detail }）。
life-acked-by-only-replica = { $who } 确认了 { $whom } 的 { $count } 条消息。它是唯一的副本，因此 { $detail } 不必等待其他副本。
life-acked-by-isr = leader（{ $who }）确认了 { $whom } 的 { $count } 条消息（{ $detail }）。
life-acked-by-fewer = leader（{ $who }）在 ISR 为 { $whom } 时确认了 { $count } 条消息。在 { $detail } 下，这已满足 acks=all。
life-acked-unaware = { $who } 不知道自己已不是 leader，又接受了 { $whom } 的 { $count } 条消息（{ $detail }）。生产者没有收到错误，因此没有寻找新的 leader。
life-unasked = leader（{ $who }）写入了 { $whom } 的 { $count } 条消息，生产者不等待响应（{ $detail }）。
life-never-written = { $who } 发出的 { $count } 条消息没有被任何 leader 写入。acks=0 时，消息一发出就算已确认。
life-written = { $who } 写入了 { $whom } 的 { $count } 条消息。
life-first-written = { $who } 写入了 { $whom } 的 { $count } 条消息。
life-written-again = { $who } 又写入了 { $count } 条重复的消息。
life-written-late = { $who } 把 { $count } 条消息写在了更晚的消息之后。
life-expired = { $detail } 到期，{ $who } 放弃了 { $count } 条消息。
life-blocked = { $who } 的 `send` 在 { $detail } 之后失败，涉及 { $count } 条消息。缓冲区已满（buffer.memory）或主题未知时，它会阻塞。
life-out-of-retries = { $who } 收到 { $whom } 后已没有重试次数（{ $detail }），放弃了 { $count } 条消息。
life-refused = { $who } 的 { $count } 条消息因 { $whom } 而失败，生产者没有重试。
life-died = { $who } 结束时，还有 { $count } 条消息没有收到响应。
life-sent = 应用程序把 { $count } 条消息交给了 { $who }。
life-unanswered = { $who } 在 { $detail } 内没有收到响应，于是重试。
life-retried = { $who } 收到 { $whom }，于是重试。
life-read = { $who } 读到了其中 { $count } 条。
life-truncated = { $who } 从日志中截断了其中 { $count } 条。
life-unflushed = { $who } 因断电丢失了其中 { $count } 条：Kafka 不等待刷盘。
life-disk-lost = { $who } 的日志没了，其中 { $count } 条随之丢失。
life-stranded = { $who } 仍有其中 { $count } 条，但算数的是 leader 的日志。
life-in-log = 其中 { $count } 条仍然写入了日志。
life-not-in-log = 其中 { $count } 条不在日志中。
life-committed = { $who } 提交了其中 { $count } 条所在的事务。
life-aborted = { $who } 中止了其中 { $count } 条所在的事务。
life-session-expired = 经过 { $detail }，{ $who } 的会话过期。
life-lagged = { $who } 的落后超过了 { $detail }。
life-elected = { $who } 成为 { $partition } 的 leader。
life-elected-unclean = { $who } 通过 unclean 选举成为 { $partition } 的 leader。
life-leaderless = { $partition } 失去了 leader。
life-isr = { $partition } 的 ISR 变为 { $whom }。
life-lacked = 新 leader（{ $who }）缺少其中 { $count } 条。
life-controller = { $who } 成为活跃控制器。
life-member-removed = 协调器把 { $who } 移出了消费者组。
life-assigned = { $partition } 被分配给 { $who }。
life-timed-out = 协调器中止了事务。
life-taken-over = 新的生产者接管了事务 ID，事务因此中止。
life-elected-last-known = { $who } 是最后已知的 leader，再次成为 { $partition } 的 leader。
life-running = 随后 { $who } 恢复运行。
life-marked = 事务标记写入后，消费者得以继续读取。
life-copied = { $who } 复制了其中 { $count } 条。
life-acked = leader（{ $who }）确认了 { $whom } 的 { $count } 条消息。
life-joined = { $who } 加入消费者组，引发了再均衡。
life-left = { $who } 离开消费者组，引发了再均衡。
life-revoked = { $who } 已交出 { $partition }。
life-only-replica = { $partition } 只有一个副本。
life-ineligible = { $who } 没有正常关闭，因此不再有资格当选。
life-elected-last = { $who } 作为最后一个成员留在 ISR 中，因此成为 { $partition } 的 leader。
life-expelled = { $who } 超过 { $detail } 没有心跳，已被协调器移出。
life-stayed-leader = { $who } 仍是 leader，因为客户端的问题不会触发选举。
life-confirmed = 控制器确认了 leader 的提议。
life-cancelled = 协调器中止了其中 { $count } 条。
life-fetched = 随后 { $whom } 拉取到了消息，高水位前进。
life-heard = 随后这一变更传到了 { $who }。
life-registered = { $who } 的新进程得以注册。
life-uncontrolled = { $who } 停止前没有做任何交接（controlled.shutdown.enable=false）。
life-ended = 随后 { $who } 的进程结束。
life-loaded = { $who } 加载消费者组时，给了每个成员一个完整的新会话。
life-unreplicated = leader 没能在 { $detail } 内提交这些消息，因此 { $who } 收到 REQUEST_TIMED_OUT，于是重试。

## Stories of harms

story-at = { $time }：{ $text }
story-setting = { $key }（{ $value }）
story-the-leader = leader（{ $broker }）
story-a-producer = 某个生产者
story-unknown = Highwater 无法判断这段时间在等什么。
story-found-leader = { $client } 需要找到新的 leader（{ $broker }）并重试。
story-tried-again = 障碍已经消除，{ $client } 只需重试。
story-retried = 其间，生产者因 { $errors } 而重试。
story-ran-out = 从 { $since } 算起，{ $setting } 在 { $time } 到期。
story-checked = 从 { $since } 算起，{ $setting } 在 { $end } 到期，下一次检查在 { $time }。
story-pause-ended = 这类等待以 { $setting } 为基数。
story-open = 运行结束时仍是如此。
story-open-before = { $setting } 要到 { $time } 才生效，运行在此之前就结束了。
story-started = 随后 { $node } 启动。
story-resumed = 随后 { $node } 恢复。
story-healed = 随后链路恢复。
story-repaired = 随后 { $node } 恢复正常。
story-freed = 随后 { $node } 的磁盘又有了空间。
story-roll = 滚动重启在 { $time } 开始
story-scoped = { $scope }：{ $text }
story-of-client = { $client } 的 { $partition }
story-likewise = { $first }（{ $others } 与此类似）
story-more = 另外 { $count } 个
story-more-outages = 另有 { $count } 次中断未在此列出，最长 { $length }。
story-more-records = 另有 { $count } 条消息未在此列出。
story-in-all = 这种情况出现了 { $count } 次，共 { $length }。
story-meanwhile = 写入变慢但没有停止：其间有 { $count } 条消息得到确认。
story-long-poll = 一次 poll 返回了 { $count } 条消息。每条 { $each }，共需处理 { $length }。
story-timing = 这取决于时机：在一秒之内为故障尝试了 { $tried } 个时刻，其中 { $count } 个会出现这种结果。
story-only-shifts = 去掉 { $lines }，在邻近的时刻也会出现这种结果。
story-last-heartbeat = { $time } 的最后一次心跳
story-last-caught-up = follower 最后一次追上（{ $time }）
story-still-waited = { $client } 仍在等待 { $broker }。
story-requested = 随后管理员执行了 `{ $action }`。
story-progress = 在 { $partition } 上，消费者组已处理了偏移量 { $position } 之前的消息，已提交的偏移量是 { $committed }。
story-progress-uncommitted = 在 { $partition } 上，消费者组已处理了偏移量 { $position } 之前的消息，还没有已提交的偏移量。
story-heading = 经过
story-replay = 以下是重放。其中的故障和生产者是假设的，其他故障也可能与日志相符。
story-fixed-timeout = 固定的超时时间
story-before-timer = 此时 { $setting } 还没有起作用。
story-hurried-roll = { $time } 开始滚动重启，且不等每个 broker 恢复同步
story-since = { $time } 起：{ $text }
story-backlog = 这段时间应用发送了 { $count } 条消息，于是排起了队。
story-stayed-in-isr = { $brokers } 一直在 ISR 中：慢的 follower 只有超过 { $setting } 没有追上才会被移出。
story-deleted = 此时日志从偏移量 { $start } 开始：其中 { $deleted } 条已按保留策略删除，{ $kept } 条仍在。
story-one-at-a-time = broker 一次只处理一个连接上的一个请求，而一个请求对每个分区只带一个批次（batch.size）。
story-same-id = { $producer } 以相同的 transactional.id 启动。
story-drained = 障碍已经消除，生产者在处理积压的队列。
story-whole-poll = 一个事务包含一次 poll 的全部内容：最多 max.poll.records（{ $count }）条，每条 { $each }。每次中止后，成员都回到已提交的偏移量。
story-long-transactions = 应用每 { $length } 才提交一次（transaction.interval）。

## Short names of the harms that `diff` has no text for

harm-unwritten = 未写入输出
harm-exposed = 不应可见
harm-hanging = 事务悬挂
harm-never-read = 从未读取的消费者组
harm-diverged = 日志不一致
harm-written-again = 重复输出
harm-missed = 漏读
harm-member-failed = 成员出错
harm-looping = 原地循环
harm-producer-failed = 生产者失败
harm-processed-out-of-order = 乱序处理
harm-read-aborted = 读到已中止的消息
harm-aborted = 已中止
harm-offset-went-back = 偏移量回退
harm-offset-beyond-end = 偏移量超出日志
harm-slow = 最慢的写入
harm-commits-stuck = 无法提交
harm-behind = 积压
harm-leaderless = 没有 leader
harm-read-and-gone = 读到后消失
harm-processed-and-gone = 处理后消失
harm-unfinished = 未完成的操作
