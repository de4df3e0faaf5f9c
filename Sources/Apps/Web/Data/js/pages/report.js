import { startClassReport } from "../report/report.js";

startClassReport();
