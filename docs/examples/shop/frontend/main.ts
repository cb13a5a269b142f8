export * as angular from "./with-angular";
export * as axios from "./with-axios";
export * as fetch from "./with-fetch";
