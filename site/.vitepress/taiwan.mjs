// Traditional Chinese as it is written in Taiwan, made from the simplified documents. OpenCC converts
// characters and everyday words; here are the words of this field, as in docs/reference/glossary.md.
import { Converter, CustomConverter } from "opencc-js/cn2t";

/** Words as OpenCC writes them, and as engineers in Taiwan do. The longest match counts. */
const WORDS = {
  // Kafka
  消費者組: "消費者群組",
  再均衡: "再平衡",
  偏移量: "offset",
  分割槽: "partition",
  主題: "topic",
  會話: "session",
  後設資料: "metadata",
  程序: "process",
  多數派: "quorum",
  刷盤: "flush 到磁碟",
  優雅關閉: "正常關閉",
  重分配: "重新分配",
  丟: "遺失",
  丟失: "遺失",
  丟掉: "遺失",
  響應: "回應",
  超時: "逾時",
  永續性: "持久性",
  事務: "交易",
  // Records are counted by 筆, other things by 條.
  條訊息: "筆訊息",
  條已: "筆已",
  " 條": " 筆",
  一條也: "一筆也",
  一條都: "一筆都",
  // The playground and its scripts
  指令碼: "腳本",
  引數: "設定",
  示例: "範例",
  對比: "比較",
  各列: "各欄",
  列表: "清單",
  點選: "點擊",
  撤銷: "復原",
  貼上到: "貼到",
  協議: "協定",
  物件: "對象",
  "| 列 |": "| 欄 |",
  地址: "網址",
  註釋: "註解",
  // Code
  程式碼塊: "程式碼區塊",
  響應頭: "回應標頭",
  內聯: "行內",
  返回: "回傳",
  實現: "實作",
  殺死程序: "強制結束 process",
  安全策略: "安全政策",
  // Everyday
  里: "裡",
  生成: "產生",
  單個: "單一",
  單條: "單一",
  塊磁碟: "顆磁碟",
  身份: "身分",
  要麼: "要嘛",
  故障場景: "故障情境",
  "CPU 核": "CPU 核心",
  運維人員: "維運人員",
  客戶端: "用戶端",
  重新發送: "重新傳送",
  它線上: "它在線上",
  第一條未: "第一筆未",
  臺: "台",
  佔: "占",
  "“": "「",
  "”": "」",
};

const steps = [Converter({ from: "cn", to: "twp" }), CustomConverter(Object.entries(WORDS))];

/** A simplified document in traditional Chinese. */
export function toTaiwan(text) {
  const words = steps.reduce((text, step) => step(text), text);
  // Words that are English now need spaces beside Chinese characters.
  const spaced = words
    .replace(/(?<=\p{Script=Han})(?=[A-Za-z])|(?<=[A-Za-z])(?=\p{Script=Han})/gu, " ")
    .replace(/(?<=lang[ =])zh-Hans/g, "zh-Hant");
  // Anchors have hyphens instead.
  return spaced.replace(/(?<=\]\()[^)\s]*#[^)]*/g, (link) => link.replaceAll(" ", "-"));
}
